# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the calls of Pacemaker's tools in agents and their libraries, and gives them sample values.

A variable that holds a command, and a function that passes its arguments on, are followed.
A word that is not understood stays in the call, so that the comparison fails."""
import ast
import itertools
import re
import shlex

TOOLS = ("attrd_updater|cibadmin|cibsecret|crmadmin|stonith_admin|crm_(?:attribute|diff|error|"
         "failcount|master|mon|node|report|resource|rule|shadow|simulate|standby|ticket|verify)")
PROSE = r"<(longdesc|shortdesc)\b.*?</\1>|^=\w.*?^=cut|^\s*#[^\n]*"
# What precedes a name that is only mentioned.
MENTION = re.compile(r"(ocf_log|ocf_exit_reason|have_binary|which|\[ ! -x|^\s*: Yes|// )[^;`(]*$")
# Variables that stand for options.
OPTIONS = {"OCF_RESKEY_delay": ("-d 0",), "XMLOPT": ("--output-as=xml", "--as-xml"),
           "node_arg": ("", "--node $node"), "attrd_options": ("", "-q"),
           "OCF_RESKEY_extra_options": ("",)}
XPATH = "/cib/status/node_state[@id='{}']/transient_attributes/instance_attributes" \
        "/nvpair[starts-with(@name,'ke')]"
# The samples for the argument of an option, by tool or for all.
SAMPLES = {"-N --node": ("n1", "n2"), "-n --name --attr-name": ("key",), "-r --resource": ("db",),
           "-v -U -B --update --update-both": ("7",), "-d --delay -i": ("0",)}
OWN_SAMPLES = {"crm_attribute": {"-p": ("db",)},
               "crm_resource": {"-g -p --delete-parameter": ("key",), "-v": ("7",)}}


def command_cut(text):
    """The beginning of the text, up to the end of its first command."""
    text = re.sub(r"\$\{(\w+)[^}]*\}", r"$\1", text).replace('\\"', "")
    while (shorter := re.sub(r"\$\(\([^()]*\)\)|\$\([^()]*\)", "$value", text)) != text:
        text = shorter
    text = re.sub(r"\s\d>", " >", text.removeprefix('"'))
    return re.match(r"""("[^"]*"|'[^']*'|[^"'|;&<>)`}#])*""", text)[0].replace("\\$", "$")


def script_calls(text, aliases):
    """Adds the script's own aliases: the commands that a variable or function stands for."""
    lines = re.sub(r"\\+\n", " ", re.sub(PROSE, "", text, flags=re.S | re.M)).splitlines()
    calls, function = set(), None
    # An alias may be defined below its use.
    for line in lines * 2:
        if defined := re.match(r"(?:function )?(\w+) *\(\)", line):
            function = defined[1]
            continue
        names = "|".join([TOOLS, *map(re.escape, aliases)])
        line = re.sub(r"\$\{(\w+)\}", r"$\1", line)
        for found in re.finditer(rf"(?<![\w$-])({names})(?![\w-]| *=)", line):
            before = line[:found.start()]
            if MENTION.search(before):
                continue
            commands = {f"{head} {command_cut(line[found.end():])}".strip()
                        for head in aliases.get(found[1], [found[1]])}
            if assigned := re.fullmatch(r'\s*(?:my \$)?(\w+) *= *"?[\w$/]*', before):
                aliases.setdefault("$" + assigned[1], set()).update(commands)
                continue
            for command in commands:
                if passed := re.fullmatch(r'(.*) (\$[@*]|"\$@")', command):
                    aliases.setdefault(function, set()).add(passed[1])
                else:
                    calls.add(tuple(shlex.split(command)))
    return calls


def python_calls(text):
    for node in ast.walk(ast.parse(text)):
        items = node.args if isinstance(node, ast.Call) else getattr(node, "elts", [])
        words = [str(item.value) if isinstance(item, ast.Constant) else "$value" for item in items]
        if words and re.match(rf"(\S*/)?({TOOLS})\b", words[0]):
            yield (*words[0].split(), *words[1:])


def choices(tool, option, word):
    """The lists of words that may stand for this word, which follows the option."""
    for options, values in (*OWN_SAMPLES.get(tool, {}).items(), *SAMPLES.items()):
        if option in options.split() and not word.startswith("-") and \
                ("$" in word or values[0] in ("key", "7")):
            return [[value] for value in values]
    if word.startswith("--") and "=$" in word:
        option, value = word.split("=", 1)
        return [[f"{option}={one[0]}"] for one in choices(tool, option, value)]
    if word == "$xpath":
        return [[XPATH.format(node)] for node in (1, "")]
    if word[1:] in OPTIONS:
        return [form[1:] for text in OPTIONS[word[1:]] for form in samples((tool, *text.split()))]
    return [[word]]


def samples(call):
    parts = [choices(call[0], option, word) for option, word in zip(call, call[1:])]
    return [(call[0], *itertools.chain(*words)) for words in itertools.product(*parts)]


def collect(ocf):
    """Returns the files that make each call."""
    callers, shared = {}, {}
    for path in (*sorted(ocf.glob("lib/*/*")), *sorted(ocf.glob("resource.d/*/[!.]*"))):
        text = path.read_text(errors="replace") if path.is_file() else ""
        if path.suffix == ".py" or "python" in text.partition("\n")[0]:
            calls = python_calls(text)
        elif path.parts[-3] == "lib":
            calls = script_calls(text, shared)
        else:
            own = {name: set(heads) for name, heads in shared.items() if f"{name[1:]}=" not in text}
            calls = script_calls(text, own)
        for call in calls:
            for sample in samples(call):
                callers.setdefault(sample, set()).add(path)
    return callers
