# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds the alerts against the past.  The rules yield as those of said_past.py."""
import datetime

import said_past
from past import SLACK_S

# After so many alerts about a package the next may wait (ALERT_FLAPS).
FLAPS = 3


def _time(alert):
    """It is cut to seconds; this is the latest that it can have been."""
    return datetime.datetime.fromisoformat(alert["time"]).timestamp() + 1


def _takeover(past, sent, takeover):
    name, source, target = takeover["package"], takeover["from"], takeover["to"]
    if takeover["count"] == 1:
        yield source != target, f"{name} stayed on {source}, which is no takeover"
    if past.visible(name):
        yield (target in past.places(name, past.epoch, sent + SLACK_S),
               f"{name} had not run on {target}")


def _resolved(past, sent, name, alerts):
    """The problem was that the package is down."""
    raised = [_time(other) for other in alerts if _time(other) < sent and any(
        (problem["object"], problem["severity"]) == (name, "critical")
        for problem in other["problems"])]
    if raised and past.visible(name) and not past.removals(name):
        runs = past.runs_of(name, raised[-1] - SLACK_S, sent)
        yield (any(run.first > raised[-1] - 2 * SLACK_S or run.last > sent - SLACK_S
                   for run in runs), f"{name} was still down at {past.at(sent)}")


def alert(past, one, alerts, listed):
    """alerts: all, without repetitions.  listed: the incidents of cmwhy --list."""
    sent = _time(one)
    for takeover in one["takeovers"]:
        yield from _takeover(past, sent, takeover)
    for problem in one["resolved"] if one["severity"] == "ok" else ():
        if (problem["kind"], problem["severity"]) == ("package", "critical"):
            yield from _resolved(past, sent, problem["object"], alerts)
    for incident in one.get("incidents", ()):
        yield from said_past.incident(past, incident, listed + one["incidents"])
        first = next(other for other in alerts
                     if any(told["id"] == incident["id"] for told in other.get("incidents", ())))
        # Senders that cannot reach each other, or cannot keep their book, each tell it.
        apart = "fault (cut|root|clone|node .* cmclconfd)|--powered-off"
        if not past.done(apart, _time(first) - SLACK_S, sent):
            yield first is one, f"incident {incident['id']} was told before"


def _tells(one, outage):
    if "incidents" in one:
        return any(said_past.covers(part, outage)
                   for incident in one["incidents"] for part in incident["packages"])
    return _time(one) > outage.down and (
        any((takeover["package"], takeover["to"]) == (outage.package, outage.target) or
            takeover["package"] == outage.package and takeover["count"] > 1
            for takeover in one["takeovers"]) or
        any(problem["severity"] == "critical" for problem in one["problems"]))


def owed(past, alerts):
    """Each accident has its alert."""
    for outage in past.accidents:
        cause = past.accident(outage)
        told = any(_tells(one, outage) for one in alerts)
        others = sum(any(_tells(one, other) for other in past.outages
                         if other.package == outage.package) for one in alerts)
        if told or others < FLAPS or cause == "cluster_down":
            yield told, f"no alert has the {cause} by which {past.words(outage)}"
