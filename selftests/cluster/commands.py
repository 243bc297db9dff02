# SPDX-License-Identifier: GPL-2.0-or-later
"""Every command and flag that changes something, as the operator may give it.

[A|B] is one of A, B and nothing; {A|B} one of A and B.  Words in capitals stand for a name.
"""
import re
import subprocess

FORMS = {
    "packages": (
        "cmrunpkg [-v|-t] [-n NODE] PACKAGE", "cmrunpkg [-v] -n NODE PACKAGE [PACKAGE]",
        "cmhaltpkg [-v|-t] PACKAGE [PACKAGE]", "cmhaltpkg [-n NODE] PACKAGE",
        "cmmodpkg [-v] {-e|-e|-d} [-t] [-n NODE] PACKAGE", "cmmodpkg -e PACKAGE",
        "cmmovepkg [-v|-t|-f] [-n NODE] PACKAGE [PACKAGE]",
        "cmdrill [-f|-t] [--json] [--reset] --settle 1 [--accept /srv] [--client true] PACKAGE",
        "cmdrill -f --settle 1 {--write true --read 'echo $1'|--write true|"
        # The second file exists only with a network, which a read command must need.
        "--write 'echo $1 >>/run/values' --read 'cat /run/values /proc/sys/net/ipv4/conf/eth0/tag'}"
        " PACKAGE",
        "cmdrill {--restore|-t --port 22|-t --url tcp://192.168.10.81:22} PACKAGE",
        "cmrestartpkg [-v|-t|-f] PACKAGE [PACKAGE]",
        "tocsin {start|start|stop|restart|move} [-v] PACKAGE [NODE]",
        "tocsin {status|why|logs|check|drill -t} PACKAGE"),
    "services": ("cmmodpkg [-v] -R -s {p1-a|p1-b|u1} p1",
                 "cmrestartpkg [-v|-t] -s {p1-a|p1-b|u1|a1} p1"),
    "maintenance": (
        "cmmodpkg [-v] -m {on|on|off} PACKAGE", "cmmodpkg -m on -n NODE PACKAGE",
        "cmhaltpkg -s PACKAGE",
        "cmrunpkg -n NODE {-m|-e} {sg/package_ip|sg/external|sg/volume_group} PACKAGE"),
    "detach": ("cmhaltnode -d [-v] NODE [NODE]", "cmhaltcl -d [-v]", "cmhaltpkg --abandon PACKAGE"),
    "nodes": (
        "cmhaltnode [-f|-f|-t] [-v] [NODE]", "cmhaltnode -f NODE NODE", "cmrunnode [-v|-t] [NODE]",
        "cmrunnode NODE NODE", "cmhaltcl [-f|-f|-t] [-v]", "cmruncl [-v|-t]",
        "cmhaltnode --standby [-f|-t] [-v] [NODE]", "cmrunnode --bring-back [-v|-t] [NODE]",
        "tocsin {start|stop -f|standby} NODE",
        "cmruncl -w {none|full}", "cmrunnode -w {none|full} [NODE]",
        "cmdo --rolling --settle 1 [--preview --reboot|-f] [-n NODE] {true|true|false}",
        "cmdo --rolling --settle 1 --reboot -n NODE {true|true|kernel install 9.1}",
        "cmdo {--continue true|--continue kernel build 9.1|--status|--abort}",
        "cmruncl -f [-v] -n NODE -n NODE [-n NODE]"),
    "edits": (
        "cmdeleteconf -f [-v|--all-nodes] [-c lab] -p PACKAGE",
        "cmapplyconf -f [-v|--all-nodes] [-k|-K] -P PACKAGE.pkg",
        "cmapplyconf -f -p packages.list", "cmapplyconf -t [-v] [-P PACKAGE.pkg]",
        "cmapplyconf {-f|-f|-t} [--restart] {--set pev_note=1|--unset pev_note} PACKAGE",
        "export EDITOR='echo {pev_edited|wrong} 1 >>'; cmapplyconf -f [--restart] --edit PACKAGE",
        "cmapplyconf -f [--restart] --set pev_note=$(date +%N) PACKAGE && "
        "cmapplyconf {-f|-f|-t} [--restart] [--if-generation 3] --undo",
        "rm -rf saved; cmgetconf --history; cmgetconf --save saved; cmapplyconf -f --restore saved",
        "export EDITOR='echo pev_edited 2 >>'; tocsin edit -f PACKAGE",
        "cmviewconf; cmgetpkgenv PACKAGE",
        "cmcheckconf -v; cmcheckconf --package p1; cmmakepkg {--agents|--describe ocf:lab:work}",
        "cmmakepkg -n spare --unit u1 {--after|--needs|--needs-local} PACKAGE",
        # These machines have no guest, so both are refused.
        "cmmakepkg --guest PACKAGE [--node NODE] [--param on_shutdown=halt|--unit u1]",
        "(cmgetconf -p PACKAGE && echo live_migration yes) | cmapplyconf -f -P -"),
    "reconfigure": (
        "cmapplyconf -f [-v] [-C cluster.ascii]", "cmkeygen -r [-v]",
        "cmkeygen [-f] -o spare.key", "cmsetlog [-a|-n NODE] [-t 5s] cmcld {debug|default}",
        "cmdeploycl [-t] [-c lab] [-q qs|-L /dev/none] [-w none] [--no-page|--certificates /opt] "
        "[--admin ann] [--pause 5] -n node1 -n node2", "cmdisklock [-f] {check|reset}",
        "cmdeploycl -t --fence-agent /bin/true [--fence-file /etc/os-release] -n node1 "
        "--fence-param plug=1 -n node2",
        "cmdeploycl [--sudo nobody] {--replace NODE|--restore saved}"),
    "resources": (
        "cmsetresource -r san -s {down|up|unknown}", "cmsetresource -r san -R",
        "cmmodnet [-v] {-d|-e} eth0",
        "cmmodnet [-v] {-a|-r|-t} -i OWN_ADDRESS 192.168.10.0",
        "cmrunserv [-v] [-r 1|-R] nothing /bin/true", "cmhaltserv [-v] nothing"),
    "files": (
        "cmsync [-t|-v] [-n NODE] [-p PACKAGE]", "cmsync [-v|--forget] {/opt|/etc/tocsin|/srv}",
        "cmcp [-v] {/opt/s1|NODE:/usr/sbin/tocsin} NODE:/tmp", "cmcp -r NODE:/opt NODE:/tmp",
        "cmcp NODE:/var/lib/tocsin/member NODE:/var/lib/tocsin/",
        "cmexec [-o /tmp/said] [-t 1] NODE {cmviewcl|sleep 2|cmrunnode}",
        "cmimport [-f|-t] [-C cluster.ascii] [-q qs] -o /tmp/imported /usr/share/cib.xml",
        "cmdo [-n NODE] [-t 1] {cmviewcl|sleep 2}", "cmcompare [-v]",
        "cmscancl [-n NODE] [--private] -o /tmp/report",
        "cmom setup [-n NODE] [--admin ann] [--renew|--certificates /opt]", "cmom admin ann",
        "cmom token {add ann|remove ann|list}",
        "cmom [-v|-c name] [-s name] [-f json] [-l 1] [-p 1] node"),
    "replicas": (
        "cmattr -p m2 -n NODE [--transient] [--if 5] {master-r1=5|master-r1=500|-d master-r1}",
        "cmattr -p m2 --stdin note", "cmattr --go-on", "cmmovepkg [-n NODE] p4",
        "cmhaltpkg -n NODE m2", "cmrunpkg m2", "cmrestartpkg [-n NODE] {m2|p4}",
        "cmpgconf [-f|-t] -p m2 [work_mem=8MB|--reset work_mem|--hba /etc/hosts|--restore saved]",
        "cmdrill -f --settle 1 p4", "cmrunpkg {--copy|--copy=in-place} [-t] -n NODE m2"),
    "alerts": ("cmalert", "cmalert --test [-a|-n NODE] [-p PACKAGE]"),
    "storage": (
        "cmvgchange [-v] -a {e|e|r|n} GROUP", "cmvgchange {-c y|-c n|-l} GROUP",
        "cmvgchange [-v] {-a e -f|-r|-a e -x /dev/null} GROUP",
        "cmpr clear -f GROUP", "cmtape [-v] {claim|release} drive1",
        "cmdrbd {-f --go-on r0|--fence-peer}",
        "stquerycl -C tapes.ascii; stapplyconf -f [-v] -C tapes.ascii"),
}
# Those of a patch day.  Within their themes they seldom meet each other.
DAILY = [form for theme in ("packages", "services", "nodes", "edits") for form in FORMS[theme]
         if re.search("restart|--standby|--bring-back|cmdo", form)]
# Given by growth.py.
ONLINE = ("cmapplyconf [-t] --now [PACKAGE]", "cmapplyconf -f --now -P PACKAGE.pkg")
# Given by admin.py and night.py, which know when it is true.
VOUCHING = ("cmapplyconf --powered-off NODE", "cmruncl --powered-off NODE")
# Given by fenced.py.
FENCE_DRILL = "cmdrill [-f|-t] [--json] --fence NODE [--outlet]"
# Given by verbs.py: beside other commands, and when the operator changes his list of nodes.
HARMLESS = ("tocsin reload PACKAGE", "tocsin copy [-t|-v] [-n NODE] [PACKAGE]",
            "tocsin save checkout", "tocsin make [-f] spare [--unit u1] [spare.conf]")
ADD, RETIRE = "tocsin add [-t] NODE", "tocsin retire {-f|-f|-f|-t} NODE"
# The verbs add and retire stand for these.
BY_VERBS = ("cmdeploycl [-f] [--site east] {--add NODE|--retire NODE}",)
CHANGE_NOTHING = (
    "cmquerycl cmmakepkg cmmigratepkg cmcheckconf cmgetconf cmversion cmgetresource cmeval "
    "stquerycl stcheckconf cmviewcl cmwhy cmreadlog cmcrash cmresserviced cmcompare "
    "cmscancl cmviewconf cmgetpkgenv").split()
ON_NODE = r"(?!node)(\w[\w-]*) (node\d)$"
# What the judge takes a verb of tocsin for.
MEANINGS = {
    "start --cluster": "cmruncl", "stop --cluster": "cmhaltcl", "delete --cluster": "cmdeleteconf",
    "delete": "cmdeleteconf", "undo --list": "cmgetconf --history", "save": "cmgetconf --save",
    "undo --no-restart": "cmapplyconf --undo", "undo": "cmapplyconf --restart --undo",
    "apply --no-restart": "cmapplyconf", "apply(?=[^;&|]* --now)": "cmapplyconf",
    "apply": "cmapplyconf --restart", "patch -t": "cmdo --rolling --preview",
    "patch(?= --(continue|status|abort))": "cmdo", "patch": "cmdo --rolling",
    r"make(?= \w)": "cmmakepkg -n", "make": "cmmakepkg", "copy": "cmsync",
    "deploy": "cmdeploycl", "add": "cmdeploycl --add", "retire -t": "cmdeploycl -t --retire",
    "retire": "cmhaltnode; cmapplyconf; cmkeygen -r; cmdeploycl --retire",
    r"move( -v)? m2\b": r"cmmovepkg\1 p4", rf"move {ON_NODE}": r"cmmovepkg -n \2 \1",
    "maintain( -v)? --end": r"cmmodpkg\1 -m off", f"maintain {ON_NODE}": r"cmmodpkg -m on -n \2 \1",
    "maintain( -v)?": r"cmmodpkg\1 -m on",
    r"start --enable (\w[\w-]*)((?: node\d)+)$":
        lambda call: f"cmmodpkg -e{call[2].replace(' ', ' -n ')} {call[1]}",
    "start --enable": "cmmodpkg -e",
    r"start ([pm]\d|db|db-primary)$": r"cmmodpkg -e \1; cmrunpkg \1",
    "start(?= --bring-back)": "cmrunnode", rf"stop {ON_NODE}": r"cmhaltpkg -n \2 \1",
    r"start(?= node\d$)": "cmrunnode", r"stop(?=( -f)? node\d$)": "cmhaltnode",
    "start": "cmrunpkg", "stop": "cmhaltpkg", "restart": "cmrestartpkg", "move": "cmmovepkg",
    "standby": "cmhaltnode --standby", "edit": "cmapplyconf --restart --edit", "drill": "cmdrill"}
# The option that the command needs before such an operand of the verb.
OPERANDS = (("apply", r"-|\S+\.(conf|pkg)", "-P"), ("apply", r"\S+\.ascii", "-C"),
            ("apply", "saved", "--restore"), ("delete", r"\w[\w-]*", "-p"),
            ("copy", r"[pm]\d", "-p"))
FLAG = r"(?<![\w-])--?[A-Za-z][a-z-]*"


def expand(form, rng, names):
    """names: for each word in capitals, a function that gives a name."""
    def choose(match):
        return rng.choice(match[2].split("|") + [""] * (match[1] == "["))
    text = re.sub(r"([\[{])(.*?)[\]}]", choose, form)
    return " ".join(re.sub(r"\b[A-Z_]{4,}\b(?!=)", lambda m: names[m[0]](), text).split())


def meaning(text):
    """The same line with commands in the place of verbs."""
    for verb, operand, option in OPERANDS:
        for call in re.findall(rf"\btocsin {verb} ([^;&|]*)", text):
            words = re.sub(rf"(?<!\S)(?<!-[cCpP] )({operand})(?!\S)", rf"{option} \1", call)
            text = text.replace(f"tocsin {verb} {call}", f"tocsin {verb} {words}", 1)
    for verb, command in MEANINGS.items():
        text = re.sub(rf"\btocsin {verb}", command, text)
    return text


def unknown(sbin, translated):
    """The commands and flags of these programs that the operator never gives.
    translated: the verbs that he gives in the place of commands."""
    known = {}
    for form in [*sum(FORMS.values(), ()), *ONLINE, *VOUCHING, FENCE_DRILL, *BY_VERBS]:
        name, _, rest = form.rpartition("; ")[2].partition(" ")
        known.setdefault(name, set()).update(re.findall(FLAG, rest))
    missing = []
    for name in sorted(path.name for path in sbin.iterdir()
                       if path.resolve().name in ("tocsin", "cmimport")):
        if name == "tocsin" or name in CHANGE_NOTHING:
            continue
        text = subprocess.check_output([sbin / name, "--help"], text=True)
        rows = re.findall(r"^  (-\S+(?:, -\S+)*)", text, re.M)
        flags = set(re.findall(FLAG, " ".join(rows))) - known.get(name, set())
        missing += [f"{name} {flag}" for flag in sorted(flags)] if name in known else [name]
    verbs = subprocess.check_output([sbin / "tocsin", "help"], text=True).split("\n\n")[2]
    given = {word for form in sum(FORMS.values(), (*HARMLESS, ADD, RETIRE, *translated))
             if "tocsin " in form for word in re.findall(r"\w+", form)}
    return missing + [f"tocsin {verb}" for verb in re.findall(r"^  (\w+)", verbs, re.M)
                      if verb not in given]
