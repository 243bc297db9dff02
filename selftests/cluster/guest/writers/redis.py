# SPDX-License-Identifier: GPL-2.0-or-later
"""Members of a set, added on one connection of redis-py.  READONLY and LOADING are errors."""
import redis


class Client:
    PAUSE_S = 0.02

    def __init__(self):
        self.server = redis.Redis.from_url("redis://:secret@192.168.10.80", socket_timeout=1)

    def call(self, *command):
        try:
            return self.server.execute_command(*command)
        except (redis.BusyLoadingError, redis.AuthenticationError):
            raise
        except (redis.ConnectionError, redis.TimeoutError) as error:
            raise ConnectionError(error) from error

    def write(self, number):
        self.call("SADD", "records", number)

    def stored(self):
        return map(int, self.call("SMEMBERS", "records"))
