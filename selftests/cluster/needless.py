# SPDX-License-Identifier: GPL-2.0-or-later
"""The finding "needless": harm that automatic recovery did without need, or without hope.

The rules read only the past (past.py).  Each returns its objection in words, or None.  A rule that
cannot be sure does not object.
"""
import dataclasses
import math
import re

from past import ECHO_S, ROLLING, SLACK_S

# A stop that fails for at most so long works when it is repeated after the pause.
BRIEF_S = 4
# From the last stop to the reset: the rest of the halt, a sync of up to 10 s, and a busy host.
MARGIN_S = 20
# Retries are at least 10 s apart.  Interruptions that are closer than this belong to one attempt.
ROUND_S = 8
# The pauses between retries double from this one.  Later, failure_timeout enables nodes, too.
PAUSE_S = 10
PAUSES = 5
# A definition with this word can neither start nor stop.
TYPO = "typo"

# What makes a stop fail, and the command that ends it before the node goes down.
OBSTACLES = ((r"work break stop \w+ (?:(\d+)s\b)?", "work mend"),
             (r"volume (?:open|break (?:busy|mount-below))()", "volume mend"),
             (r"volume (?:mount|break (?:unmount|read-only))()", None))
HARMLESS_PATCH = rf"{ROLLING}(?!.*--reboot).* (true|false)$"
SHUTDOWNS = r"systemctl (reboot|poweroff|stop .*cmcld)"
LASTING_FAULTS = r"^fault (cut|root|clone|server|node .* (stop|disk))"
# After one of these deeds the cluster may halt a package by itself, or undo its start.
ACCIDENTS = (rf"^down |{LASTING_FAULTS}|^fault node .* (hold|mount)|work (kill|crash)|kill -|"
             r"pkill|systemctl (?!daemon-reload)|volume (lose|break (unmount|read-only))|chmod|"
             r"ip (link|address|route)|cm(setresource|modnet|haltserv|vgchange)|cmmodpkg .*-m|"
             rf"cmdrill .*--reset|(?!{HARMLESS_PATCH}){ROLLING}")
# After one of these the cluster may try again what has failed.
CHANGES = (rf"^(down|view) |{LASTING_FAULTS}|\bcm(?!viewcl|why|getconf|readlog)|work |volume |"
           r"systemctl|kill|ip (link|address|route)")
# One of these may have cleared the count of a package's resets.
FRESH_STARTS = rf"^down |{SHUTDOWNS}|--reboot|cmmodpkg .*-e|cm(apply|delete)conf|cm(halt|run)cl"
# The cluster halts a package with one of these keywords also when the package itself is healthy.
TIES = {"dependency_condition", "failback_policy", "prefer_away_from", "prefer_with",
        "generic_resource_name"}


@dataclasses.dataclass
class Reset:
    """A panic that names a package, and that no fault but a failed stop can account for.
    alone: since when the node has been the only member."""
    node: str
    package: str
    when: float
    alone: float = math.inf


@dataclasses.dataclass
class Obstacle:
    """brief: it has ended by itself within BRIEF_S."""
    begin: float
    end: float
    brief: bool


# -- what was staged --

def _given(past, node, pattern):
    """The commands that have acted on this node."""
    return past.done(f"^(?:(?:{node}|all)# |.*cmdo ).*(?:{pattern})")


def _undone(past, node, deed, command):
    ends = past.done(f"^down {node}") + (_given(past, node, command) if command else [])
    return min((end.end for end in ends if end.begin > deed.begin), default=math.inf)


def _obstacles(past, node, when):
    """Those that the node has had since it last went down."""
    boot = max((deed.end for deed in past.done(f"^down {node}", end=when - SLACK_S)),
               default=-math.inf)
    found = []
    for pattern, command in OBSTACLES:
        for deed in _given(past, node, pattern):
            for seconds in re.findall(pattern, deed.text) if boot < deed.begin <= when else ():
                lasts = int(seconds) if seconds else math.inf
                end = min(deed.end + lasts, _undone(past, node, deed, command))
                found.append(Obstacle(deed.begin, end, lasts <= BRIEF_S))
    return found


def broken(past, actions, begin, end):
    """The names for which one of these actions has failed on some node in that time."""
    pattern = rf"work break (?:{actions}) (\w+)"
    return {name for node in past.machines for deed in _given(past, node, pattern)
            if deed.begin <= end and _undone(past, node, deed, "work mend") >= begin
            for name in re.findall(pattern, deed.text)}


# -- what a package consists of --

def _known(past, package):
    return [version for version in past.versions.get(package, ()) if isinstance(version, dict)]


def _mentions(past, package, word):
    return any(re.search(rf"\b{word}\b", value) for version in _known(past, package)
               for values in version.values() for value in values)


def _is_tied(past, package):
    return any(TIES & set(version) for version in _known(past, package)) or any(
        package in condition.split() for other in past.versions for version in _known(past, other)
        for condition in version.get("dependency_condition", ()))


def _processes(version):
    """The names that the ledger has once the start has succeeded."""
    patterns = {"service_cmd": r"^/usr/bin/app service (\S+)", "service_unit": r"^([ubd]\d)\.serv",
                **dict.fromkeys(("run_script", "external_script", "external_pre_script"),
                                r"^/opt/(s\d)$")}
    return {name for key, pattern in patterns.items() for value in version.get(key, ())
            for name in re.findall(pattern, value)}


def _may_have_run(past, package, runs):
    """Whether these processes can include a whole run of the package."""
    versions, names = past.versions.get(package), {run.name for run in runs}
    return not versions or any(
        not isinstance(version, dict) or TYPO not in str(version) and _processes(version) <= names
        for version in versions)


def _outranks(past, package, other):
    """In some version of the two."""
    def ranks(name):
        return [float(version.get("priority", ["inf"])[0]) for version in _known(past, name)]

    return min(ranks(package), default=math.inf) < max(ranks(other), default=-math.inf)


def _only_excludes(version):
    return not TIES & set(version) - {"dependency_condition"} and all(
        condition.upper().endswith("DOWN") for condition in version.get("dependency_condition", ()))


def _stays_healthy(past, package):
    """Its services are all "app", which starts last and never fails by itself."""
    versions = past.versions[package]
    return all(isinstance(version, dict) and _only_excludes(version) and
               TYPO not in str(version) and len(version.get("service_name", ())) == sum(
                   command.startswith("/usr/bin/app service " + package)
                   for command in version.get("service_cmd", ())) for version in versions)


# -- resets --

def _last_member(past, reset, margin_s):
    shutdowns = [deed for deed in _given(past, reset.node, SHUTDOWNS)
                 if reset.alone - ECHO_S < deed.begin < reset.when]
    # The other members may have left while the node synced its disks.
    if reset.alone < reset.when - (0 if shutdowns else margin_s):
        return f"it was the last member since {past.at(reset.alone)}, so no node could take over"
    return None


def _shuts_down(past, reset):
    """Such a node is lost in any case, and only the reset lets its packages go on."""
    return any(deed.begin < reset.when < _undone(past, reset.node, deed, None) + SLACK_S
               for deed in _given(past, reset.node, SHUTDOWNS))


def _commanded(past, reset):
    halts = (rf"(cm(halt|move|restart)pkg|cmdrill|cmdeleteconf)(?![^;&|]* -t)[^;&|]* "
             rf"{reset.package}\b|cmhalt(node|cl)(?![^;&|]* -[dt])|{HARMLESS_PATCH}|"
             r"cmapplyconf(?![^;&|]* -t)[^;&|]* --(now|restart)")
    since = past.rest_before(reset.when) - ECHO_S
    commands = past.done(halts, since, reset.when)
    accidents = [deed for deed in past.done(ACCIDENTS, since, reset.when)
                 if deed.text != f"down {reset.node}" or deed.begin < reset.when - SLACK_S]
    if (commands and not accidents and not _is_tied(past, reset.package) and
            not broken(past, "start|started|probe", since, reset.when)):
        return f"only a command had asked for the halt: {commands[-1].text}"
    return None


def _never_ran(past, reset):
    if not _may_have_run(past, reset.package, past.runs):
        return "the package has never run"
    if _mentions(past, reset.package, TYPO) and not _obstacles(past, reset.node, reset.when):
        return "the package has never run with the definition that has the typo"
    return None


def _repeated(past, reset, earlier):
    first = next((one for one in reversed(earlier) if one.package == reset.package), None)
    if not first or past.done(FRESH_STARTS, first.when + SLACK_S, reset.when - SLACK_S):
        return None
    if _may_have_run(past, reset.package, [run for run in past.runs if run.last > first.when]):
        return None
    return f"the package has not run since it reset {first.node} at {past.at(first.when)}"


def _unobstructed(past, reset, margin_s):
    obstacles = _obstacles(past, reset.node, reset.when)
    if not obstacles:
        return "no step had broken a stop there: the stop works, or the fault is in the package"
    if all(one.brief for one in obstacles):
        return f"the obstacle to its stop was to last no more than {BRIEF_S} s"
    if all(one.brief or one.end < reset.when - margin_s for one in obstacles):
        return (f"the obstacle to its stop ended at {past.at(max(one.end for one in obstacles))}, "
                "and the stop would have worked")
    return None


def reset_objection(past, reset, earlier, margin_s=MARGIN_S):
    """earlier: the resets before this one."""
    reason = _last_member(past, reset, margin_s)
    if not _shuts_down(past, reset):
        reason = (reason or _never_ran(past, reset) or _commanded(past, reset) or
                  _repeated(past, reset, earlier))
    reason = reason or _unobstructed(past, reset, margin_s)
    return reason and (f"{reset.node} was reset for {reset.package} at {past.at(reset.when)}, "
                       f"but {reason}")


# -- interruptions --

def _ends(past, package):
    """Its services that have ended, in that order."""
    return sorted((run for run in past.runs_of(package)
                   if run.kind == "service" and run.last < past.now - SLACK_S),
                  key=lambda run: run.last)


def _keep_failing(past, package, begin, end):
    """The other packages that have failed in all that time; none if anything has changed."""
    # A start that hangs draws one round out.
    if past.done(f"{CHANGES}|^fault .* break hang", begin, end):
        return []
    words = broken(past, "start|started|stop", end, end) | {TYPO}
    failing = [other for other in past.versions if other != package and
               any(_mentions(past, other, word) for word in words)]
    started = [run for run in past.runs if begin < run.first < end]
    return [] if any(_may_have_run(past, other, started) for other in failing) else failing


def _least_pause_s(past, package, failing, retries):
    """Before the round of this retry.  Only a higher priority gets more than one."""
    higher = [other for other in failing if _outranks(past, other, package)]
    if not higher:
        return math.inf
    timeouts = {timeout for version in _known(past, higher[0])
                for timeout in version.get("failure_timeout", ())}
    if len(higher) > 1 or timeouts - {"600", "no_timeout"}:
        return 0
    return PAUSE_S * 2 ** (retries - 1) - SLACK_S


def _interrupted_again(past, package):
    """The first round may be a failover, and each further one a retry."""
    ends = [run.last for run in _ends(past, package)]
    rounds = [end for before, end in zip([-math.inf] + ends, ends) if end > before + ROUND_S]
    for number, first in enumerate(rounds):
        series = rounds[number + 1:number + 1 + PAUSES]
        for retries, (last, again) in enumerate(zip(series, series[1:]), 2):
            failing = _keep_failing(past, package, first + SLACK_S, again)
            if failing and again - last < _least_pause_s(past, package, failing, retries):
                return (f"the healthy {package} was interrupted at {past.at(last)} and again at "
                        f"{past.at(again)}, while {failing[0]} kept failing and nothing had "
                        "changed")
    return None


def _made_room_too_early(past, package):
    """Its only rival has crashed on another node, and cannot be stopped there."""
    rivals = [other for other in past.versions if _outranks(past, other, package)]
    for run in _ends(past, package) if len(rivals) == 1 else ():
        crash = rf"(?!{run.machine})node\d# work break stop \w+ [12] && work kill {rivals[0]}-\S+"
        deeds = past.done(CHANGES, run.last - MARGIN_S, run.last + SLACK_S)
        last = max(deeds, key=lambda deed: deed.begin, default=None)
        if (last and last.begin < run.last and re.fullmatch(crash, last.text) and
                _mentions(past, rivals[0], last.text.split()[4]) and
                not past.done(ACCIDENTS, last.begin - ECHO_S, last.begin - 0.01)):
            return (f"the healthy {package} was halted at {past.at(run.last)} for {rivals[0]}, "
                    "which was not released")
    return None


def _moved_for_brief_obstacle(past, package):
    harmless = rf"node\d# work break stop \w+ \ds && work kill (?!{package})\S+"
    for run in _ends(past, package) if past.done(harmless) and not _is_tied(past, package) else ():
        since = past.rest_before(run.last)
        obstacles = [one for one in _obstacles(past, run.machine, run.last) if one.end > since]
        if obstacles and all(one.brief for one in obstacles) and all(
                re.fullmatch(harmless, deed.text)
                for deed in past.done(CHANGES, since, run.last + SLACK_S)):
            return (f"the healthy {package} was halted on {run.machine} at {past.at(run.last)} "
                    f"for an obstacle of no more than {BRIEF_S} s")
    return None


def interruption_objection(past):
    for package in past.versions:
        if _stays_healthy(past, package) and (text := _interrupted_again(past, package) or
                                              _made_room_too_early(past, package) or
                                              _moved_for_brief_obstacle(past, package)):
            return text
    return None
