# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds stories and incidents against the past.

Each rule yields (verdict, objection) for each statement that it can judge.  The verdict is true,
false, or UNKNOWN where the cluster says that it does not know.
"""
import math
import re

from past import DELAYS, DETACHES, GROUNDS, HALTS, LOSSES, PLAIN_GROUNDS, SLACK_S

UNKNOWN = "not known"
PLANNED_KINDS = ("start", "move", "halt")
# The reasons for which a healthy package is halted.
TAKEN_ALONG = "moved with a|gave way to|gave its capacity|prefers to run away|left a node on which"
PLANNED_CAUSES = ("command", "node_halt", "cluster_halt", "policy")


def seconds(item, key, otherwise=None):
    return otherwise if item.get(key) is None else item[key] / 1e6


def covers(part, outage):
    """part: one of an incident's packages."""
    error = seconds(part, "error_us", 0) + SLACK_S
    return (part["name"] == outage.package and
            seconds(part, "down_us", -math.inf) - error <= outage.up and
            seconds(part, "up_us", math.inf) >= outage.down)


def _lost(past, node, begin, end):
    # A node that was gone before can be missed only now.
    deeds = past.led_to(LOSSES, begin, end) + past.done(f"^off {node}", begin, end)
    # The loss of a node with detached packages shows only when that node returns.
    for detach in past.done(DETACHES, end=begin):
        deeds += past.done(f"^down {node}", detach.begin, end)
    yield (any(node in deed.text for deed in deeds),
           f"nothing happened to {node} at {past.at(begin)}")


def _nodes(past, part, down, up):
    name, source, target = part["name"], part.get("from"), part.get("to")
    # A run that is ended at once may not have reached the ledger.
    if target and up < past.now - SLACK_S and not past.led_to("work break", up, up):
        there = past.places(name, up - SLACK_S, up + SLACK_S)
        if there or not past.done(f"{HALTS}|{LOSSES}", up - SLACK_S, up + SLACK_S):
            yield target in there, f"{name} did not run on {target} at {past.at(up)}"
    error = seconds(part, "error_us", 0) + SLACK_S
    there = past.places(name, down - error, down + error)
    if source and past.places(name, down - error, down - SLACK_S) and past.plain(name):
        yield source in there, f"{name} did not run on {source} at {past.at(down)}"


def _length(past, part, down, up, earlier_s):
    name, said = part["name"], seconds(part, "outage_us")
    error = seconds(part, "error_us", 0)
    if said is None:
        yield from [(UNKNOWN, f"the length of the outage of {name}")] * (up < math.inf)
        return
    if past.plain(name):
        served = past.served_s(name, *((up - said, up) if up < math.inf else (down, down + said)))
        yield (served <= error + SLACK_S,
               f"{name} ran for {served:.1f} s of the outage from {past.at(down)}")
    outage = min((outage for outage in past.outages if outage.package == name and outage.target),
                 key=lambda outage: abs(outage.up - up), default=None)
    if (outage and abs(outage.up - up) < SLACK_S and down < outage.up and
            not past.removals(outage.package, outage.down - SLACK_S, up) and
            not past.done(f"{DELAYS}|cmhaltcl", outage.down - SLACK_S, up) and
            not past.began_with_halt_of_all(outage)):
        yield (said + error + earlier_s(outage) + SLACK_S >= outage.up - outage.down,
               f"the outage is given as {said:.1f} s +- {error:.1f} s, but {past.words(outage)}")


def _part(past, part, listed):
    """listed: all incidents.  Several of them may share an outage."""
    down, up = seconds(part, "down_us"), seconds(part, "up_us", math.inf)

    def earlier_s(outage):
        return sum(seconds(other, "outage_us", math.inf) + seconds(other, "error_us", 0)
                   for one in listed for other in one["packages"] if covers(other, outage) and
                   seconds(other, "up_us", math.inf) < min(up, outage.up))

    if past.visible(part["name"]) and down is not None:
        yield from _nodes(past, part, down, up)
        yield from _length(past, part, down, up, earlier_s)


def _services(past, text, begin, end):
    for service, package in sorted(set(re.findall(r"\b((p\d)-[abc])\b", text))):
        if past.plain(package):
            yield (past.led_to(f"work kill {service}|cmdrill|{DELAYS}", begin, end),
                   f"nobody killed {service} at {past.at(begin)}")


def incident(past, one, listed):
    cause, begin = one["cause"], seconds(one, "begin_us")
    end = seconds(one, "end_us", math.inf)
    plain = one["packages"] and all(past.plain(part["name"]) for part in one["packages"])
    ground = GROUNDS.get(cause) or plain and PLAIN_GROUNDS.get(cause)
    if cause == "unknown":
        yield UNKNOWN, "the cause"
    elif ground:
        yield past.led_to(ground, begin, end), f"no step at {past.at(begin)} can cause {cause}"
    if one.get("drill"):
        yield past.led_to("cmdrill", begin, end), f"nobody gave cmdrill at {past.at(begin)}"
    if one["planned"]:
        yield cause in PLANNED_CAUSES, f"{cause} is called planned"
    for node in one["nodes"] if cause == "node_lost" else ():
        yield from _lost(past, node, begin, end)
    for name in filter(past.visible, past.versions) if cause == "cluster_down" else ():
        yield (not any(run.first < begin and run.last > end + SLACK_S
                       for run in past.runs_of(name) if run.kind == "service"),
               f"{name} ran on through {past.at(begin)}")
    yield from _services(past, one["headline"], begin, end)
    for part in one["packages"]:
        yield from _part(past, part, listed)


def history(past, answer, evidence_gone):
    """cmwhy --list as a whole: it has each accident, and its sums are right."""
    listed = answer["incidents"]
    yield len({one["id"] for one in listed}) == len(listed), "two incidents have the same id"
    for outage in past.accidents:
        cause = past.accident(outage)
        told = {one["cause"] for one in listed
                if not one["planned"] and any(covers(part, outage) for part in one["packages"])}
        if cause == "cluster_down":
            told &= {cause}
        yield (told or (evidence_gone or answer["missing"]) and UNKNOWN,
               f"no incident has the {cause} by which {past.words(outage)}")
    sums = {row["package"]: row for row in answer["downtime"]}
    for name in filter(past.visible, past.versions):
        parts = [part for one in listed for part in one["packages"] if part["name"] == name]
        if not past.runs_of(name) or past.done(DELAYS) or past.removals(name):
            continue
        if evidence_gone or answer["missing"] or any(
                part["up_us"] and part["outage_us"] is None for part in parts):
            yield UNKNOWN, f"the downtime of {name}"
        else:
            yield from _downtime(past, name, sums.get(name, {}), seconds(answer, "until_us"))


def _downtime(past, name, row, until):
    said = seconds(row, "planned_us", 0) + seconds(row, "unplanned_us", 0)
    outages = [outage for outage in past.outages if outage.package == name and outage.down < until]
    error = seconds(row, "error_us", 0) + SLACK_S * (1 + len(outages) / 2)
    least = sum(min(outage.up, until) - outage.down for outage in outages)
    yield said + error >= least, f"{name} had no process for {least:.0f} s, not {said:.0f} s"
    if past.plain(name):
        begin = min(run.first for run in past.runs_of(name))
        most = until - begin - past.served_s(name, begin, until)
        yield said - error <= most, f"{name} was down for at most {most:.0f} s, not {said:.0f} s"


def _end(past, told):
    """When the story ends, for a comparison with the ledger.  The ledger may notice an event up to
    SLACK_S after the cluster, and a whole failover can be shorter.  So if the ledger has the start
    that ends the story, the later of the two times counts."""
    up = seconds(told, "up_us")
    if not up:
        return seconds(told, "end_us", math.inf)
    starts = [outage.up for outage in past.outages if abs(outage.up - up) <= SLACK_S and
              (outage.package, outage.target) == (told["package"], told.get("to"))]
    return max(up, min(starts, key=lambda start: abs(start - up), default=up))


def _is_latest(past, told, package, evidence_gone):
    """cmwhy promises the last event, so an older one is a wrong answer."""
    accidents = [outage for outage in past.accidents if package in (None, outage.package)]
    if not accidents:
        return
    last = accidents[-1]
    cause = past.accident(last)
    truth = f"{past.words(last)}, by {cause}"
    if told["kind"] == "none":
        denied = cause != "service_failed" and "no node was lost" in told["headline"]
        yield not denied and UNKNOWN, truth
        return
    end = _end(past, told)
    ongoing = told.get("incident") and not told.get("up_us")
    yield (ongoing or end >= last.down - SLACK_S * (not told.get("up_us")) or
           evidence_gone and UNKNOWN, f"that was over at {past.at(end)}; later {truth}")
    later = [outage for outage in past.outages
             if outage.down > last.down and package in (None, outage.package)]
    if later or end < last.down or evidence_gone or past.done(f"{HALTS}|cmrunpkg", last.down):
        return
    if told["package"] == last.package:
        yield told["kind"] not in PLANNED_KINDS and not told.get("planned"), truth
        named = set(re.findall(r"\bp\d-[abc]\b", told["headline"]))
        if cause == "service_failed" and named:
            yield named & past.killed(last), f"{truth} of {min(past.killed(last))}"


def _loss(past, told, begin):
    """What is said of a lost node must fit the way in which it went down."""
    node = told["lost"]
    evicted = min((seconds(row, "time_us") for row in told.get("timeline", ())
                   if row["text"].startswith(f"{node} is no longer a member")), default=begin)
    downs = past.done(f"^down {node}$", begin - SLACK_S, evicted)
    if downs and any("still wrote to its journal" in text for text in told.get("seen", ())):
        yield False, f"{node} was down at {past.at(downs[0].begin)}, before its eviction"
    for deed in past.done(f"^deliberate {node} ", begin - SLACK_S, begin + SLACK_S):
        yield (not any("check its network" in text for text in told.get("guess", ())),
               f"{node} reset itself for {deed.text.split()[-1]}, and its network is not to blame")


def _members(told):
    """A node that the newest view has taken in is a member.  The row of a view and that of its
    exclusion may come from two nodes, and so in either order."""
    def view(row):
        match = re.match(r"members are now (\S+)", row["text"])
        return match and match[1].split(",")

    members, rows = [], told.get("timeline", ())
    for at, row in enumerate(rows):
        members = view(row) or members
        if match := re.match(r"(\S+) is no longer a member", row["text"]):
            soon = [view(other) for other in rows[at:] if view(other) and
                    seconds(other, "time_us") < seconds(row, "time_us") + 0.5]
            yield (any(match[1] not in nodes for nodes in [members] + soon),
                   f"{match[1]} has rejoined, but: {row['text']}")


def story(past, told, package, listed, evidence_gone):
    """told: the answer of cmwhy.  package: its arguments, or None."""
    yield from _is_latest(past, told, package, evidence_gone)
    if told["kind"] == "none":
        return
    begin = seconds(told, "broken_us") or seconds(told, "begin_us", past.epoch)
    end = max(begin, seconds(told, "up_us", math.inf))
    if told.get("lost"):
        yield from _lost(past, told["lost"], begin, end)
        yield from _loss(past, told, begin)
    yield from _members(told)
    if re.search(TAKEN_ALONG, told["headline"]):
        yield " it failed " not in told["headline"], "it was only taken along"
    if "No package ran on it" in told["headline"]:
        for deed in past.done(f"^down {told['lost']}", end=begin + SLACK_S)[-1:]:
            ran = [outage for outage in past.accidents if outage.source == told["lost"] and
                   abs(outage.down - deed.begin) < 1 and past.rest_before(begin) < deed.begin]
            yield not ran, ran and past.words(ran[0])
    yield from _services(past, told["headline"], begin, end)
    if told["package"] and told["kind"] != "start":
        yield from _part(past, {**told, "name": told["package"], "down_us": begin * 1e6,
                                "error_us": told.get("outage_error_us")}, listed)
    span = re.search(r"out of service for (?:about|up to) ([\d.]+) (m?s)", " ".join(told["answer"]))
    if span and told.get("outage_us"):
        said = float(span[1]) / (1000 if span[2] == "ms" else 1)
        yield abs(said - seconds(told, "outage_us")) < 0.1, f'outage_us differs from "{span[0]}"'
    if told.get("incident") and listed:
        yield (any((one["id"], one["cause"]) == (told["incident"], told["cause"])
                   for one in listed), "cmwhy --list does not have this incident and cause")
