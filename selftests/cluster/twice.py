# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "halted twice": one command, or one fault, halts no package twice.

The rule reads only the past (past.py).  It does not object if anything else may explain a halt.
"""
import math
import re

import needless
from past import ROLLING, SLACK_S

COMMANDS = (r"cm(move|restart)pkg|cmhaltnode (?!.*-d)|cmrunnode .*--bring-back|"
            rf"{ROLLING}.* true\b")
FAULTS = r"^down |# work kill \S+$"
# Each of these changes something, so that what follows may have another cause.
DEEDS = (r"^(down|fault|off) |\b(cm(?!viewcl|why|getconf|readlog)|tocsin |work \w+|volume |"
         r"systemctl|p?kill|chmod|mv |ip (link|address|route))")
# A command that says so may have sent its packages back.
SETBACK = r"fail|\bnot\b"
# With one of these a start may fail after its first process has begun.
WORKERS = {"run_script", "external_script", "external_pre_script", "service_unit", "ocf_agent"}
# With these the cluster moves a package at a time of its own choice.
CHOICES = {"failback_policy": "automatic", "prefer_away_from": ""}


def _moves_by_choice(past):
    return any(not isinstance(version, dict) or
               any(word in value for key, word in CHOICES.items() for value in version.get(key, ()))
               for versions in past.versions.values() for version in versions if version)


def _starts_at_once(past, package):
    return all(isinstance(version, dict) and not WORKERS & set(version) and
               all(command.startswith("/usr/bin/app service ")
                   for command in version.get("service_cmd", ()))
               for version in past.versions[package])


def _is_alone(past, deed, others):
    """Whether the cluster was at rest and sound, and the deed is a single one."""
    rest = past.rest_before(deed.begin)
    return (rest > -math.inf and len(re.findall(DEEDS, deed.text)) == 1 and
            ">" not in deed.text and not re.search(SETBACK, deed.output) and
            not any(other.begin < deed.begin and other.end > rest for other in others) and
            not needless.broken(past, "start|started|stop|probe", rest, deed.begin))


def _allowed(past, deed):
    """A rolling run moves the packages of each node away and back."""
    if not re.search(ROLLING, deed.text):
        return 1
    return 2 * len({run.machine for run in past.runs if run.heard_at(deed.begin - SLACK_S / 4)})


def _deed_objection(past, deed):
    others = [other for other in past.done(DEEDS) if other is not deed and not (
        other.text.startswith("off ") and other.begin == deed.begin)]
    if not _is_alone(past, deed, others):
        return None
    # The ledger has the last sign of life of a process, which is before its end.
    begin = deed.begin - SLACK_S / 4
    end = min((other.begin - SLACK_S for other in others if other.begin >= deed.begin),
              default=past.now)
    for package in (name for name in past.versions if _starts_at_once(past, name)):
        halts = [outage for outage in past.outages
                 if outage.package == package and begin <= outage.down < end]
        if len(halts) > _allowed(past, deed) > 0:
            return (f"{deed.text} at {past.at(deed.begin)} has halted {package} {len(halts)} "
                    f"times: {'; '.join(map(past.words, halts))}")
    return None


def objection(past):
    if _moves_by_choice(past) or needless.TYPO in str(past.versions):
        return None
    return next(filter(None, (_deed_objection(past, deed)
                              for deed in past.done(f"{COMMANDS}|{FAULTS}"))), None)
