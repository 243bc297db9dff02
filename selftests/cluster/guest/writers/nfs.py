# SPDX-License-Identifier: GPL-2.0-or-later
"""The kernel's NFS client: a file stays open and locked with each version. No call is repeated."""
import concurrent.futures
import fcntl
import os

# Each file is checked through the other mount, so that the answer comes from the server.
OTHER = {"v3": "v4", "v4": "v3"}


class Client:
    PAUSE_S = 0.5

    def __init__(self):
        self.threads = concurrent.futures.ThreadPoolExecutor(len(OTHER))
        self.files = [os.open(f"/mnt/{name}/{name}", os.O_WRONLY | os.O_CREAT | os.O_SYNC, 0o666)
                      for name in OTHER]
        for file in self.files:
            fcntl.lockf(file, fcntl.LOCK_EX)

    def write(self, number):
        try:
            list(self.threads.map(lambda file: os.write(file, b"%d\n" % number), self.files))
        except ConnectionError as error:
            raise RuntimeError("a hard mount has returned an error") from error

    def stored(self):
        return set.intersection(*map(self._read_locked, OTHER))

    @staticmethod
    def _read_locked(name):
        with open(f"/mnt/{OTHER[name]}/{name}", "r+b") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            numbers = set(map(int, file))
            try:
                fcntl.lockf(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                return numbers
        raise RuntimeError(f"the lock of {name} is lost")
