# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport: ocf:pacemaker:ping, mail alerts, and units that are no services."""
from imports import CARRIED, NOT_NEEDED, NOT_POSSIBLE, Import, cib, meta, primitive

USUAL = ("not_defined", "lte 0")


def pinged(tests=USUAL, rule='score="-INFINITY" boolean-op="or"', more="", inside="", **given):
    given = {"host_list": "192.0.2.1 gate", "multiplier": "100", **given}
    agent = primitive("net", "ping", **given).replace("heartbeat", "pacemaker")
    rows = "".join(f'<expression attribute="pingd" operation="{how}" value="{value}"/>'
                   for how, _, value in (test.partition(" ") for test in tests))
    return Import(cib(f'<clone id="nets">{agent}{inside}</clone>{primitive("a")}',
                      f'<rsc_location id="l" rsc="a"><rule {rule}>{rows}</rule></rsc_location>'
                      + more))


def ping():
    """cmimport makes a generic resource of a ping, with the number of hosts that a rule needs"""
    got = pinged(dampen="1min", more='<rsc_order id="o" first="nets" then="a"/>')
    assert got.code == 0 and got.packages() == ["a"] and not got.held(), got.said
    assert any(line.endswith("/ping-monitor -i 10 -d 60 -W 5 -c 3 192.0.2.1 gate")
               for line in got.files["cluster.ascii"])
    for test, hosts in (("lt 1", 1), ("eq 0", 1), ("lt 100", 1), ("lte 100", 2), ("lt 101", 2)):
        pinged(("not_defined", test)).has("a", f"generic_resource_up_criteria >= {hosts}")
    pinged(("defined", "lt 1"), 'score="-INFINITY"').has("a", "generic_resource_up_criteria >= 1")


def other_pings():
    """cmimport holds a package back whose ping or rule means something else"""
    ban = '<rsc_location id="b" rsc="nets" node="n1" score="-INFINITY"/>'
    for got in (pinged(("gt 0",)), pinged(("defined", "lt 1")), pinged(rule='score="-5"'),
                pinged(multiplier="0"), pinged(host_list="a;b"), pinged(failure_score="1"),
                pinged(more=ban), pinged(inside=meta(clone_max="2")),
                pinged(inside=meta(target_role="Stopped"))):
        got.says("constraint l", NOT_POSSIBLE)
        assert got.held() == ["a"] and not got.values("a", "generic_resource_name")


def preference():
    """cmimport holds no package back for a ping that only gives a preference"""
    got = pinged(("defined",), 'score-attribute="pingd"')
    got.says("constraint l", NOT_POSSIBLE, "the most hosts")
    assert not got.held()
    assert pinged(("defined",), 'score-attribute="other"').held() == ["a"]


def mail():
    """cmimport carries over the recipients of mail alerts, MailTo and timers"""
    base = cib(primitive("m", "MailTo", email="a@b") +
               '<primitive id="t" class="systemd" type="job.timer"/>')
    for inside, verdict, wanted in (
            ('<recipient value="a@b, c@d"/><recipient value="e"/>', CARRIED, ["a@b", "c@d", "e"]),
            ("", CARRIED, ["root"]), (meta(enabled="false"), NOT_NEEDED, []),
            ('<recipient value="-oQ x"/>', NOT_POSSIBLE, [])):
        alerts = f'<alerts><alert id="x" path="/opt/alert_smtp.sh">{inside}</alert></alerts>'
        got = Import(base.replace("</configuration>", alerts + "</configuration>"))
        got.says("alert x", verdict)
        assert (got.code == 3) == (verdict == NOT_POSSIBLE)
        assert [line.split()[1] for line in got.files["cluster.ascii"]
                if line.startswith("ALERT_MAIL_ID")] == wanted
        got.has("t", "service_unit job.timer")
        got.has("m", "ocf_agent ocf:heartbeat:MailTo")


TESTS = [ping, other_pings, preference, mail]
