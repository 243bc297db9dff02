# SPDX-License-Identifier: GPL-2.0-or-later
"""Manual pages and completion, which are made of what the programs say of themselves."""
import glob
import os
import re
import subprocess

from mock import PROGRAM, TOP, Mock, recorded

BUILD = os.path.dirname(os.path.dirname(PROGRAM))
COMPLETION = os.path.join(TOP, "userspace", "completion", "tocsin.bash")
# --help has them as headings, in a page these are others.
HEADINGS = {"usage", "example", "Example", "Examples", "Exit", "status"}


def output(*command, **more):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, timeout=60,
                          **more).stdout


def source(name):
    with open(os.path.join(TOP, "userspace", name), encoding="utf-8") as file:
        return file.read()


def page(name, section):
    text = output("mandoc", "-T", "ascii", "-O", "width=500",
                  os.path.join(BUILD, "man", f"man{section}", f"{name}.{section}"))
    return re.sub(".\b", "", text)


def words(text):
    return {word.strip(".-") for word in re.findall(r"[\w./-]+", text)} - {""}


def programs():
    """Of all commands and daemons that are built: the name, and how it is called."""
    found = {"tocsin": [PROGRAM]}
    for name in re.findall(r"^CMD\((\w+),", source("cmd/frame/cmd_list.h"), re.M):
        found[name] = [PROGRAM, name]
    for path in (glob.glob(os.path.join(TOP, "userspace", "daemons", "*")) +
                 glob.glob(os.path.join(TOP, "userspace", "helpers", "*"))):
        daemon = os.path.join(BUILD, "sbin", os.path.basename(path))
        if os.path.exists(daemon):
            found[os.path.basename(path)] = [daemon]
    assert len(found) > 25, found
    return found


def pages():
    """each command and daemon has a manual page, which says all that --help does"""
    subprocess.run(["make", "-s", "-C", os.path.join(TOP, "userspace"), "man"], check=True,
                   stdout=subprocess.DEVNULL)
    for name, command in programs().items():
        said, text = output(*command, "--help"), page(name, 8)
        assert said == output(*command, "-h"), name
        assert re.search(rf"^NAME\n +{name} - \w.*\w.\n?\n", text, re.M), text[:200]
        lost = words(said) - words(text) - HEADINGS
        assert not lost, f"{name}(8) lacks {lost}"
        for option in re.findall(r"^  (--?[\w-]+)", said, re.M):
            assert re.search(rf"^ +{option}\b", text, re.M), f"{name}(8) lacks {option}"
    subprocess.run(["mandoc", "-T", "lint", "-W", "warning",
                    *glob.glob(os.path.join(BUILD, "man", "*", "*"))], check=True)


def keywords():
    """each keyword of a configuration file is explained in the manual page of its format"""
    tables = re.split(r"conf_keyword (\w+)_table\[\]", source("pure/conf/keyword/conf_keyword.c"))
    known = {f"tocsin-{name}": re.findall(r'^\t\{ "(\w+)"', rows, re.M)
             for name, rows in zip(tables[1::2], tables[2::2])}
    known["tocsin-tapes"] = known.pop("tocsin-tape")
    known["tocsin-package"].remove("module_attribute")  # files have the attributes' own names
    known["tocsin.conf"] = re.findall(r'strcmp\(name, "(\w+)"\)',
                                      source("daemons/cmcld/shared/cmcld_config.c"))
    assert [len(names) > 2 for names in known.values()] == [True] * 4, known
    for name, names in known.items():
        text = page(name, 5)
        for keyword in names:
            assert re.search(rf"^ +{keyword}(NAME)?( |$)", text, re.M), f"{name}: {keyword}"


def completed(node, *line):
    """What bash offers for the last word of a line."""
    script = """. "$0"; compopt() { printf '%s ' "$@"; }
                COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _tocsin
                printf '%s\\n' "${COMPREPLY[@]}" """
    said = output("bash", "-c", script, COMPLETION, *line, env={
        **node.environment(), "PATH": os.path.dirname(PROGRAM) + ":" + os.environ["PATH"]})
    return said.split()


def answer(**result):
    return lambda *_: result


def versions():
    """every command and daemon tells its release"""
    release = subprocess.run([PROGRAM, "cmversion"], check=True, capture_output=True).stdout
    daemons = os.path.dirname(PROGRAM)
    for argv in [[PROGRAM], [PROGRAM, "cmviewcl"], [PROGRAM, "cmwhy"]] + [
            [entry.path] for entry in os.scandir(daemons) if entry.is_file()]:
        said = subprocess.run([*argv, "--version"], check=True, capture_output=True).stdout
        assert said.endswith(release) and said.count(b"\n") == 1, (argv, said)


def completion():
    """bash completes commands, options, and names that the cluster has"""
    with Mock(recorded()) as node:
        node.serve("cmlvmd.sock", answer(vgs=[{"name": "vg_db"}, {"name": "$(touch x)"}]))
        node.serve("cmtaped.sock", answer(drives=[{"name": "drive1"}], cmcld=False))
        for line, offered in (
                (("tocsin", "cmv"), ["cmviewcl", "cmviewconf", "cmversion", "cmvgchange"]),
                (("cmhaltcl", "-"), ["-d", "-f", "-t", "-v", "--help"]),
                (("cmhaltpkg", ""), ["web", "db", "batch"]),
                (("tocsin", "cmhaltpkg", "w"), ["web"]),
                (("cmrunpkg", "-n", ""), ["n1", "n2", "n3"]),
                (("cmhaltnode", "-f", ""), ["n1", "n2", "n3"]),
                (("cmvgchange", "-a", ""), ["e", "r", "n"]),
                (("cmvgchange", "-a", "e", "v"), ["vg_db"]),
                (("cmvgchange", "-a", "e", "$"), ["\\$\\(touch"]),
                (("cmtape", ""), ["claim", "list", "release"]),
                (("cmtape", "claim", ""), ["drive1"]),
                (("cmviewcl", "-f", ""), ["table", "line", "json"]),
                (("cmom", "volume"), ["volume_group"]),
                (("cmom", "token", ""), ["list", "add", "remove"]),
                (("cmom", "set"), ["setup"]),
                (("cmom", "setup", "-n", ""), ["n1", "n2", "n3"]),
                (("cmwhy", "-f", ""), ["text", "json"]),
                (("cmviewcl", "-l", ""), ["cluster", "node", "package", "site"]),
                (("cmreadlog", "-l", "w"), ["warning"]),
                (("cmsetlog", "cml"), ["cmlvmd"]),
                (("cmsetlog", "cmlvmd", "de"), ["debug", "default"]),
                (("cmimport", "-"), ["-C", "-f", "-o", "-q", "-t", "--help"]),
                (("cmimport", "-t", ""), ["-o", "default"]),
                (("cmapplyconf", "-C", "cl"), ["-o", "default"])):
            assert completed(node, *line) == offered, (line, completed(node, *line))
    with Mock(None) as node:    # what is configured
        assert "web" in completed(node, "cmrunpkg", "")
        assert not completed(node, "cmtape", "claim", "")
