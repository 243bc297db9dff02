# SPDX-License-Identifier: GPL-2.0-or-later
"""One commit for each row, through MariaDB's client library.  A read-only server is an error."""
import MySQLdb

# Cannot connect (twice), server has gone away, connection lost, and the same with TLS.
RECONNECT = (2002, 2003, 2006, 2013, 2026)


class Client:
    PAUSE_S = 0.05

    def __init__(self):
        self.connection = None
        self.query("CREATE TABLE records (number INT PRIMARY KEY)")

    def query(self, text):
        try:
            self.connection = self.connection or MySQLdb.connect(
                "192.168.10.80", "shop", "secret", "shop", autocommit=True, connect_timeout=1,
                read_timeout=15)
            cursor = self.connection.cursor()
            cursor.execute(text)
            return cursor.fetchall()
        except MySQLdb.OperationalError as error:
            if error.args[0] not in RECONNECT:
                raise
            self.connection = None
            raise ConnectionError(error) from error

    def write(self, number):
        self.query(f"INSERT IGNORE INTO records VALUES ({number})")

    def stored(self):
        return [row[0] for row in self.query("SELECT number FROM records")]
