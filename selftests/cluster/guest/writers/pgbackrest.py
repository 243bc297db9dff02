# SPDX-License-Identifier: GPL-2.0-or-later
"""Commits rows through the address of the primary package."""
import glob
import subprocess

PSQL = glob.glob("/usr/lib/postgresql/*/bin/psql")[0]
LOGIN = ("host=192.168.10.81 user=app password=secret dbname=postgres connect_timeout=5 "
         "tcp_user_timeout=5000 keepalives_idle=2 keepalives_interval=1")
CONNECTION_LOST = 2


def ask(statement):
    done = subprocess.run([PSQL, "-qAtXw", "-d", LOGIN, "-c", statement], capture_output=True,
                          text=True, check=False)
    if done.returncode == CONNECTION_LOST:
        raise ConnectionError(done.stderr)
    done.check_returncode()
    return done.stdout.split()


class Client:
    PAUSE_S = 0.5

    def write(self, number):
        ask(f"INSERT INTO records VALUES ({number})")

    def stored(self):
        return map(int, ask("TABLE records"))
