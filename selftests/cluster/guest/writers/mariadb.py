# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits rows in one session of MariaDB's client library."""
import MySQLdb

# The server shuts down, ends the session, cannot be reached, has gone, or is lost in a query.
NO_CONNECTION = {1053, 1927, 2002, 2003, 2006, 2013}


class Client:
    def __init__(self):
        self.session = None
        self._ask("CREATE TABLE records (number INT PRIMARY KEY)")

    def _ask(self, statement):
        try:
            self.session = self.session or MySQLdb.connect(
                "192.168.10.80", "shop", "secret", "shop", autocommit=True, connect_timeout=2)
            cursor = self.session.cursor()
            cursor.execute(statement)
            return cursor.fetchall()
        except MySQLdb.OperationalError as error:
            if error.args[0] not in NO_CONNECTION:
                raise
            self.session = None
            raise ConnectionError(error) from error

    def write(self, number):
        self._ask(f"REPLACE INTO records VALUES ({number})")

    def stored(self):
        return [number for number, in self._ask("SELECT number FROM records")]
