# SPDX-License-Identifier: GPL-2.0-or-later
"""Synchronous writes of one sector each, past the client's cache. The kernel reconnects."""
import mmap
import os

SECTOR = 512


def record(number):
    return f"record {number}".encode().ljust(SECTOR)


class Client:
    PAUSE_S = 0.5

    def __init__(self):
        self.disk = os.open("/dev/sda", os.O_RDWR | os.O_DIRECT | os.O_SYNC)
        self.sector, self.last = mmap.mmap(-1, SECTOR), 0

    def write(self, number):
        self.sector[:] = record(number)
        assert os.pwrite(self.disk, self.sector, number * SECTOR) == SECTOR
        self.last = number

    def stored(self):
        with mmap.mmap(-1, (self.last + 1) * SECTOR) as data:
            os.preadv(self.disk, [data], 0)
            return [number for number in range(self.last + 1)
                    if data.read(SECTOR) == record(number)]
