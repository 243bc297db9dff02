# SPDX-License-Identifier: GPL-2.0-or-later
"""Judges what the guest vm_uefi.c reports of its disk, its UEFI variable and its TPM.

A report is a letter and three numbers of five hexadecimal digits. The letter gives the occasion:

    B   the boot                            R   each second
    M   a boot at which blocks are missing  S   the guest has stored its count of blocks
    H   an orderly shutdown
"""
import collections
import re

BOOT, REPORT_BIT = 255, 128
REPORT = re.compile("([BMRSH])" + "([0-9a-f]{5})" * 3)
# A crash may lose the variables and the TPM values of so many seconds.
WINDOW_S = 10
# ended: when the guest was last heard before its latest boot.
Report = collections.namedtuple("Report", "at ended occasion blocks variable tpm")


def reports(received):
    """received: the time and the value of each byte from the guest's serial port."""
    text, heard, ended = "", 0, 0
    for at, byte in received:
        if byte == BOOT:
            ended = heard
        heard = at
        text = text[-15:] + chr(byte - REPORT_BIT) if byte >= REPORT_BIT else ""
        if match := REPORT.fullmatch(text):
            yield Report(at, ended, match[1], *(int(number, 16) for number in match.groups()[1:]))


def _losses(history, name, halts_are_safe):
    held, last = [], None
    for report in history:
        value = getattr(report, name)
        due = held[-1][1] if held else 0
        if report.occasion == "S":
            due = report.blocks
        elif report.occasion == "B" and name != "blocks" and not (last == "H" and halts_are_safe):
            due = max((old for at, old in held if at < report.ended - WINDOW_S), default=0)
        if value < due:
            yield report.at, f"{name} lost: the guest has stored {due}, and finds {value}"
        while held and held[-1][1] > value:
            held.pop()
        held.append((report.at, value))
        last = report.occasion


def objections(history, since, halts_are_safe=True):
    """The losses after that time. halts_are_safe: no node has failed just after a shutdown."""
    found = [(report.at, f"blocks lost: the disk lacks some of {report.blocks} blocks")
             for report in history if report.occasion == "M"]
    for name in ("blocks", "variable", "tpm"):
        found += _losses(history, name, halts_are_safe)
    return [text for at, text in found if at > since]
