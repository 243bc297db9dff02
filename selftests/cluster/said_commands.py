# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds what a command or the list of problems says against what was done.

The rules yield as those of said_past.py.  A command has text, code and output, as in player.py.
"""
import re

# These succeed in silence, or cron would mail their notes.
SILENT = r"cm(run|move|restart)pkg( -f| -n node\d| [pm]\d)+"
NOTE = "because AUTO_RUN is disabled; run "
# Deeds after which a cmclconfd may really need a restart.
TROUBLE = r"^down |^off |fault (?!none)|systemctl|kill|nft|iptables|ip |key|cmclconfd"


def command(past, done):
    if done.code == 1 and re.fullmatch(r"cm(delete|apply)conf [^;&|]*", done.text):
        for line in re.findall(r"removed (?:package|node) \w+$", done.output, re.M):
            yield ("is installed on" in done.output or " -t" in done.text,
                   f'"{line}" But nothing was installed')
    if done.code == 0 and re.fullmatch(SILENT, done.text):
        yield NOTE not in done.output, "it prints a note without a terminal and without -v"
    if "systemctl restart tocsin-cmclconfd" in done.output:
        yield bool(past().done(TROUBLE)), "it advises to restart a cmclconfd that has had no fault"


def doubted(status):
    """The new packages that need nothing, and are listed as down."""
    down = {problem["object"] for problem in status["problems"] if problem["id"] == "package_down"}
    needs = ("dependencies", "weights", "generic_resources", "monitored_subnets", "storage",
             "instances", "outside", "start_after")
    return [package["name"] for package in status["packages"]
            if package["name"] in down and not package["run"] and not any(map(package.get, needs))]


def first_status(names, later):
    """names: doubted() just after they were applied.  later: the status a moment later."""
    for package in later["packages"]:
        if package["name"] in names:
            yield not package["run"], f"{package['name']} is down, but it was about to start"


def rolling(said, status):
    """said: the output of cmdo --status."""
    listed = any(problem["id"] == "rolling_stopped" for problem in status["problems"])
    if "stopped at a failure" in said:
        yield listed, "cmdo --status knows a stopped run, which is no listed problem"
