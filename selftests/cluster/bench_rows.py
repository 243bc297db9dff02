# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that "bench-commands" times.  The shell has the fields of the scene as variables."""
import dataclasses
import json
import re

CURL = "curl -fsS --unix-socket /run/tocsin/cmomd.sock"
# It answers for ever; its first event is the status that /v1/package has.
STREAM = "/v1/events/stream"
OF_PACKAGE = ("/v1/story", "/v1/package-file", "/v1/package-log")
# A full cluster has no room for another package, so the package itself is deleted and added.
DELETE, ADD = "cmdeleteconf -f -p $package", "cmapplyconf -f -P package.conf"
STOP, START = "tocsin stop $package", "tocsin start $package $here"
SAVE = "cmgetconf -p $package >package.conf"
BACK = "tocsin move $package $here"
RETURN = "cmrunnode --bring-back $here"


@dataclasses.dataclass
class Row:
    """before, after: untimed commands, which together with it leave the scene as it was.
    once: it takes too long for several rounds."""
    name: str
    command: str
    changes: bool = False
    before: str = ""
    after: str = ""
    once: bool = False


def _change(name, command, before="", after="", once=False):
    return Row(name, command, True, before, after, once)


VERBS = (
    Row("status", "tocsin status"),
    Row("status -v", "tocsin status -v"),
    Row("status PKG", "tocsin status $package"),
    Row("why PKG", "tocsin why $package"),
    Row("logs PKG", "tocsin logs $package"),
    Row("check PKG", "tocsin check $package"),
    Row("check", "tocsin check", once=True),
    Row("make PKG", "tocsin make spare --command /bin/true"),
    Row("save", "tocsin save saved", once=True),
    Row("apply -t DIR", "tocsin apply -t saved", before="tocsin save saved", once=True),
    Row("undo --list", "tocsin undo --list"),
    Row("copy PKG", "tocsin copy $package"),
    _change("maintain PKG", "tocsin maintain $package", after="tocsin maintain --end $package"),
    _change("stop PKG", STOP, after=START),
    _change("start PKG", START, before=STOP),
    _change("restart PKG", "tocsin restart $package"),
    _change("move PKG", "tocsin move $package $there", after=BACK),
    _change("edit PKG", "VISUAL='sh reprioritize' tocsin edit -f $package"),
    _change("cmapplyconf -P", ADD, before=f"{SAVE} && sh reprioritize package.conf"),
    _change("cmdeleteconf -p", DELETE, before=f"{SAVE} && {STOP}", after=f"{ADD} && {START}"),
    _change("drill PKG", "tocsin drill -f --settle 1 --accept /mnt --accept /var $package",
            once=True, after=f"cmviewcl -p $package | grep $here || {BACK}"),
    _change("standby NODE", "tocsin standby $here", after=RETURN, once=True),
    _change("stop -f NODE", "tocsin stop -f $here", after=RETURN, once=True),
)
# These change the machines of a scene, need a unit that can reload, or are timed as a command.
UNTIMED = {"deploy", "add", "retire", "patch", "reload", "delete"}
# Gives a package file a priority that it has not had.
REPRIORITIZE = b"""echo >>edits
sed -i -e /^priority/d -e "\\$a priority $(wc -l <edits)" "$1"
"""


def untimed_verbs(node):
    """The verbs of "tocsin help" that have no row."""
    verbs = set(re.findall(r"^  (\w+)  ", node.run("tocsin help | sed '/^  cm/,$d'").out, re.M))
    return sorted(verbs - UNTIMED - {row.name.split()[0] for row in VERBS})


def _get(node, path):
    return json.loads(node.run(f"{CURL} http://node{path}").out)


def _question(node, path, scene):
    """The row of a GET; None if its class has no object in this scene."""
    target = path + f"?package={scene.package}" * (path in OF_PACKAGE)
    if "{" in path:
        items = _get(node, path[:path.index("/{")] + "?limit=1")["items"]
        if not items:
            return None
        target = path.format(**{key: str(value).replace("/", "%2F")
                                for key, value in items[0].items()})
    return Row(f"GET {path}", f"{CURL} 'http://node{target}' >/dev/null")


def _preview(path, scene):
    """The verbs time what an action does, so the API is only asked what it would do."""
    name = scene.package if path.startswith("/v1/package") else scene.here
    body = json.dumps({"preview": True})
    # A refusal is an answer, too: a package that runs cannot be started.
    return Row(f"POST {path}", f"{CURL.replace('-f', '-')} -H 'Content-Type: application/json' "
                               f"-d '{body}' 'http://node{path.format(name=name)}' >/dev/null")


def routes(node, scene):
    """A row for each route that the API describes."""
    node.run("systemctl start tocsin-cmomd.socket")
    rows = [_preview(path, scene) if "post" in methods else _question(node, path, scene)
            for path, methods in _get(node, "/v1/openapi.json")["paths"].items() if path != STREAM]
    return list(filter(None, rows))
