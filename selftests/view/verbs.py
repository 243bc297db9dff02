# SPDX-License-Identifier: GPL-2.0-or-later
"""The verbs of tocsin, by the requests that reach cmcld and cmclconfd."""
import json
import os
import pathlib
import re
import subprocess

from manuals import completed, page, words
from mock import PROGRAM, TOP, Mock, named, recorded

COMMANDS = {"status": "cmviewcl", "why": "cmwhy", "logs": "cmreadlog", "start": "cmmodpkg",
            "stop": "cmhaltpkg", "restart": "cmrestartpkg", "reload": "cmdo", "move": "cmmovepkg",
            "standby": "cmhaltnode", "maintain": "cmmodpkg", "make": "cmmakepkg",
            "check": "cmcheckconf", "apply": "cmapplyconf", "edit": "cmapplyconf",
            "undo": "cmapplyconf", "save": "cmgetconf", "delete": "cmdeleteconf",
            "drill": "cmdrill", "copy": "cmsync", "patch": "cmdo", "deploy": "cmdeploycl",
            "add": "cmdeploycl", "retire": "cmdeploycl"}


class Recorder(Mock):
    """Accepts every request, and notes it."""

    def __init__(self, status, **results):
        self.requests, self.results = [], results
        super().__init__(status)

    def _cmcld(self, op, args, _progress):
        self.requests.append((op, args))
        return self.results.get(op, {})

    _cmclconfd = _cmcld

    def tocsin(self, *arguments):
        self.requests = []
        done = subprocess.run([PROGRAM, *arguments], env={**self.environment(), "TZ": "UTC"},
                              capture_output=True, text=True, check=False, timeout=60)
        return done.returncode, done.stdout, done.stderr, self.requests


def listed():
    """the verbs come first, and each has help, a manual page and completion"""
    with Recorder(recorded()) as node:
        for line in ((), ("stats",)):
            code, _, said, _ = node.tocsin(*line)
            assert code == 2 and said.count("\n") < 32 and " cmviewcl " in said, said
            assert re.findall(r"^  (\w+) ", said, re.M)[:len(COMMANDS)] == list(COMMANDS), said
        for verb, command in COMMANDS.items():
            said = node.tocsin(verb, "--help")[1]
            assert command in words(said) and node.tocsin("help", verb)[1].startswith(said), said
            assert command in words(page(f"tocsin-{verb}", 8))
        assert completed(node, "tocsin", "sta")[:3] == ["status", "start", "standby"]
        assert completed(node, "tocsin", "why", "") == ["web", "db", "batch"]
        assert completed(node, "tocsin", "move", "web", "n") == ["n1", "n2", "n3"]
        assert "--follow" in completed(node, "tocsin", "logs", "--")
    registered = subprocess.check_output(
        ["bash", "-c", ". ../../userspace/completion/tocsin.bash; complete"], text=True,
        cwd=os.path.dirname(os.path.abspath(__file__)),
        env={"PATH": os.path.dirname(PROGRAM) + ":" + os.environ["PATH"]}).split()
    assert "stapplyconf" in registered and not set(COMMANDS) & set(registered), registered


def timeless(requests):
    """The requests without the value of "since", which follows the clock."""
    return sorted(re.sub(r"'since': [\d.]+", "'since'", str(request)) for request in requests)


def same_as_commands():
    """a verb asks and prints what its command does"""
    with Recorder(recorded()) as node:
        for verb, command in (("status web", "cmviewcl --explain --overview -p web"),
                              ("status -vf line n2 db", "cmviewcl -v -f line -n n2 -p db"),
                              ("why n2", "cmwhy --list"),
                              ("stop web db", "cmhaltpkg web db"),
                              ("stop -t web n1", "cmhaltpkg -t -n n1 web"),
                              ("stop -t n2", "cmhaltnode -t n2"),
                              ("move -t web n2", "cmmovepkg -t -n n2 web"),
                              ("move -tn n2 web", "cmmovepkg -t -n n2 web"),
                              ("restart web -t", "cmrestartpkg -t web"),
                              ("standby -t n2", "cmhaltnode --standby -t n2"),
                              ("start -t n2", "cmrunnode -t n2"),
                              ("start --enable web", "cmmodpkg -e web"),
                              ("start --enable web n2", "cmmodpkg -e -n n2 web"),
                              ("start --enable web db n3 n2", "cmmodpkg -e -n n3 -n n2 web db"),
                              ("maintain -t web n2", "cmmodpkg -m on -t -n n2 web"),
                              ("maintain --end web", "cmmodpkg -m off web"),
                              ("stop -t --cluster", "cmhaltcl -t"),
                              ("make shop --command /bin/true",
                               "cmmakepkg -n shop --command /bin/true"),
                              ("logs --json web n2", "cmreadlog -f json -n n2 -o web")):
            said, wanted = (node.tocsin(*line.split()) for line in (verb, command))
            errors = re.sub(rf"(?m)^{command.split()[0]}:", f"tocsin {verb.split()[0]}:", wanted[2])
            assert said[0] != 2 and said[:3] == (*wanted[:2], errors), (verb, said, wanted)
            assert timeless(said[3]) == timeless(wanted[3]), (verb, said, wanted)
        for line in ("move web nn2", "stop web nn2", "stop n2 web", "stop", "start", "logs",
                     "move web -n", "delete -f", "delete --cluster web", "stop --cluster web",
                     "start --enable web nn2", "start --enable web nn2 n3", "move web n2 n3",
                     "maintain web nn2", "reload wbe", "apply", "apply . web.conf", "save", "add",
                     "add n4 n5", "add -q qs n4", "retire -f", "retire --site a n2", "patch"):
            code, _, said, requests = node.tocsin(*line.split())
            assert code and said and not requests, (line, said, requests)


def typed_name():
    """an error begins with what the user has typed"""
    with Recorder(recorded()) as node:
        for line, name in (("restart wbe", "tocsin restart"), ("apply -Z x", "tocsin apply"),
                           ("stop -a web", "tocsin stop"), ("cmrestartpkg wbe", "cmrestartpkg")):
            code, _, said, _ = node.tocsin(*line.split())
            assert code and set(re.findall(r"^[^:]*", said.strip(), re.M)) == {name}, said
        assert "there is one kind of halt" in node.tocsin("stop", "-a", "web")[2]


def advice(node):
    """The id, object, remedy and command of each problem."""
    return [(each["id"], each["object"], each["remedy"], each["command"])
            for each in json.loads(node.tocsin("status", "-vf", "json")[1])["problems"]]


def failed_nodes():
    """status lists each node that a failed start has disabled, and one command enables them all"""
    status = recorded()
    web = named(status, "packages", "web")
    web["failover"] = "ready"
    _, second, third = web["nodes"]
    third.update(switching=False, unready="start")
    with Recorder(status) as node:
        assert [each[::3] for each in advice(node)] == [
            ("standby_not_ready", "tocsin start --enable web n3")]
        assert node.tocsin("status", "--nagios")[0] == 1
        said = node.tocsin("status", "web")[1]
        assert "package web: degraded\nn3 is not ready for web" in said, said
        assert "not ready" not in node.tocsin("status", "db")[1]
        third["on_purpose"] = True
        assert not advice(node)
        second.update(switching=False, unready="start")
        web["failover"] = "no_node"
        assert [each[::3] for each in advice(node)] == [
            ("no_failover_node", "tocsin start --enable web n2")]
        del third["on_purpose"]
        assert [each[::3] for each in advice(node)] == [
            (kind, "tocsin start --enable web n2 n3")
            for kind in ("no_failover_node", "standby_not_ready")]


def advice_of_need():
    """a package that would not fail over for want of another gets the advice of that one"""
    status = recorded()
    web, db = (named(status, "packages", name) for name in ("web", "db"))
    web.update(failover="dependency", dependencies=[
        {"name": "db", "package": "db", "condition": "UP", "location": "any_node"}])
    db.update(failover="replica", primary_of="copies")
    with Recorder(status) as node:
        own, cause = advice(node)
        assert "needs only time" in cause[2] and own[2:] == (f"For db: {cause[2]}", cause[3]), own
        db.update(failover="no_node", nodes=[each for each in db["nodes"] if each["current"]])
        assert [each[2] for each in advice(node)] == ["For db: Give it another node."]


def start_keeps_orders():
    """start enables the package and the nodes where it has failed, but no node of cmmodpkg -d"""
    status = recorded()
    web = named(status, "packages", "web")
    web["auto_run"] = False
    web["nodes"][1].update(switching=False, on_purpose=True)
    web["nodes"][2].update(switching=False)
    with Recorder(status) as node:
        code, _, said, requests = node.tocsin("start", "web")
    assert not code and requests == [
        ("modpkg", {"package": "web", "node": web["nodes"][2]["name"], "enable": True}),
        ("modpkg", {"package": "web", "enable": True})], (said, requests)


def logs():
    """logs merges the nodes' lines, keeps them text, and names a node that has not answered"""
    def line(second, text, **more):
        return {"time_us": second * 10**6, "program": "log", "text": text, **more}
    nodes = [{"name": "n1", "events": [line(1, "b"), line(1, "a", estimated=True), line(3, "d")]},
             {"name": "n2", "events": [line(2, "\033]0;title\007c\nmore")]},
             {"name": "n3", "error": "it does not answer"}]
    with Recorder(recorded(), **{"cluster-output": {"nodes": nodes}}) as node:
        code, out, said, _ = node.tocsin("logs", "web")
        assert not code and "node n3 is missing: it does not answer" in said, said
        assert out.replace("1970-01-01 00:00:0", "").splitlines() == [
            "1  n1 log: b", "1~ n1 log: a", "2  n2 log: ?]0;title?c", "2  n2 log: more",
            "3  n1 log: d"], out
        del nodes[:2]
        assert node.tocsin("logs", "web")[0] == 1


def options_with_values():
    """make and deploy know which options of their commands take a value"""
    with Recorder(recorded()) as node:
        for verb in ("make", "deploy"):
            said = node.tocsin(COMMANDS[verb], "--help")[1]
            for option in set(re.findall(r"^  (--?[\w-]+) [A-Z]{2}", said, re.M)) - {
                    "--add", "--site", "--retire"}:
                assert f"tocsin {verb}: {option} needs" in node.tocsin(verb, option)[2], option


def help_of_names():
    """help explains each problem, keyword and event, and names what is similar to a typo"""
    with Recorder(recorded()) as node:
        for topic, known in (("problems", "timer_late"), ("keywords", "service_unit"),
                             ("events", "peer-silent")):
            names = node.tocsin("help", topic)[1].split()
            assert known in names and known in completed(node, "tocsin", "help", known[:5]), names
            for name in (known, names[0], names[-1]):
                code, said, _, _ = node.tocsin("help", name.swapcase().replace("_", "-"))
                assert not code and f"{name}: a" in said and said.count("\n") > 2, said
        said = node.tocsin("help", "node_name")[1]
        assert "of the cluster file" in said and "of a package file" in said, said
        for typo, meant in (("servce_unit", "service_unit"), ("probe", "service_probe_timeout"),
                            ("retier", "retire"), ("x" * 5000, "lists:"), ("", "lists:")):
            code, out, said, _ = node.tocsin("help", typo)
            assert code == 2 and not out and meant in said.split(), said


def help_in_messages():
    """each tocsin help NAME of a message or script is answered"""
    names = set()
    for path in pathlib.Path(TOP, "userspace").rglob("*"):
        if path.is_file():
            joined = re.sub(r'(\\n)?"[\s\\]*"', lambda gap: " " * bool(gap[1]),
                            path.read_text(errors="replace"))
            names.update(re.findall(r"tocsin help +(\w[\w-]*)", joined))
    assert {"deploy", "TOC_MARGIN", "quorum_server_down"} < names, names
    # A placeholder, and two words that go on with a sentence.
    names -= {"NAME", "also", "and"}
    with Recorder(recorded()) as node:
        unknown = [name for name in sorted(names) if node.tocsin("help", name)[0]]
    assert not unknown, unknown


def overview():
    """status has one word for a state, the replicas, an old definition, and Nagios' exit status"""
    status = recorded()
    with Recorder(status) as node:
        code, said, _, _ = node.tocsin("status", "--nagios", "web")
        assert not code and "package web: ok" in said.splitlines()[0], said
        assert re.search(r"^web +running +n\d$", said, re.M) and "definition" not in said, said
        assert node.tocsin("status", "--nagios", "wbe")[0] == 3
        named(status, "packages", "web")["changed_since_start"] = True
        named(status, "packages", "db").update(type="multi_node", node=None, instances=[
            {"name": "n1", "status": "up", "state": "running", "role": "primary"},
            {"name": "n2", "status": "up", "state": "running", "role": "replica",
             "replica_state": "streaming", "lag_bytes": 64}])
        said = node.tocsin("status")[1]
        assert "old definition: tocsin restart web" in said and "n1: primary\n" in said, said
        assert "n2: replica, streaming, lag 64 bytes" in said, said
        named(status, "packages", "web").update(status="down", state="failed", node=None,
                                                cause="service_failed")
        for names in ((), ("web",)):
            assert [node.tocsin("status", *option, *names)[0]
                    for option in ((), ("--nagios",))] == [0, 2]


def move_of_primary():
    """move takes the package of the replicas for that of their primary"""
    status = recorded()
    named(status, "packages", "web")["primary_of"] = "db"
    with Recorder(status) as node:
        moves = [node.tocsin(*line.split()) for line in ("move -t db n3", "cmmovepkg -tn n3 web")]
    assert moves[0] == moves[1] and moves[0][3], moves


TESTS = [options_with_values, help_of_names, help_in_messages, overview, move_of_primary, listed,
         same_as_commands, typed_name, failed_nodes, advice_of_need, start_keeps_orders, logs]
