# SPDX-License-Identifier: GPL-2.0-or-later
"""The rules for guests on made-up histories: each finds what it should, and nothing else."""
import guest_book
from guest import vm_values


def _losses(*more, halts_are_safe=True):
    """The guest stores the numbers 1 to 30 at those seconds, and then sends further reports."""
    received = []
    for at, occasion, *values in (*((n, "S", n, n, n) for n in range(1, 31)), *more):
        text = occasion + "".join(f"{value:05x}" for value in values)
        received += [(at, vm_values.BOOT)] * (occasion in "BM")
        received += [(at, vm_values.REPORT_BIT + ord(letter)) for letter in text]
    found = vm_values.objections(list(vm_values.reports(received)), 0, halts_are_safe)
    return [text.split()[0] for text in found]


def test_values():
    """a guest loses no block, and only a crash loses the last 10 s of its variable and its TPM"""
    assert not _losses((90, "B", 30, 19, 19), (91, "R", 31, 19, 19))
    assert _losses((90, "B", 29, 30, 30)) == _losses((90, "M", 30, 30, 30)) == ["blocks"]
    assert _losses((90, "B", 30, 18, 30)) == _losses((31, "R", 30, 29, 30)) == ["variable"]
    assert _losses((90, "B", 30, 30, 0)) == _losses((31, "S", 31, 31, 30)) == ["tpm"]
    assert not _losses((90, "B", 30, 20, 20), (120, "B", 30, 20, 20))
    shutdown = (31, "H", 30, 30, 30), (90, "B", 30, 30, 29)
    assert _losses(*shutdown) == ["tpm"] and not _losses(*shutdown, halts_are_safe=False)


def test_changes():
    """only a power failure within 10 s may undo the change of a guest"""
    book = guest_book.Book()
    book.change({"description": "old", "snapshot s1": "listed"}, 0)
    book.change({"description": "new"}, 20)
    undone = {"description": "old", "snapshot s1": "listed"}
    assert book.objection(undone, 21)
    book.power_failure(25)
    assert not book.objection(undone, 40)
    assert book.objection({**undone, "description": "new"}, 41)
    assert book.objection({"description": "old"}, 42)
    assert book.objection({**undone, "checkpoint c1": "listed"}, 43)


TESTS = (test_values, test_changes)
