# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits rows through the HAProxy on this machine.  A read-only server is an error."""
import psycopg2


class Client:
    def __init__(self):
        self.session = None

    def _ask(self, statement):
        try:
            self.session = self.session or psycopg2.connect(
                "host=127.0.0.1 port=5000 user=postgres connect_timeout=5")
            self.session.autocommit = True
            cursor = self.session.cursor()
            cursor.execute(statement)
            return cursor.fetchall()
        except psycopg2.Error as error:
            if self.session and not self.session.closed:
                raise
            self.session = None
            raise ConnectionError(error) from error

    def write(self, number):
        self._ask(f"INSERT INTO records VALUES ({number}) RETURNING number")

    def stored(self):
        return [number for number, in self._ask("SELECT number FROM records")]
