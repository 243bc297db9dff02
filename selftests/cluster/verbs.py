# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets an operator of admin.py give the verbs for a cluster's life, often in place of commands."""
import random
import re

import book
import commands

# A command, an option that it must have, the verb, and the options that the verb implies.
# The first row that fits is taken; commands.meaning() leads back.
TRANSLATIONS = (
    ("cmapplyconf", "--restart.* --undo", "tocsin undo", "--restart|--undo"),
    ("cmapplyconf", "--undo", "tocsin undo --no-restart", "--undo"),
    ("cmapplyconf", "(--restart|--now).* -[CP]", "tocsin apply", "--restart|-[CP]"),
    ("cmapplyconf", "-[CP]|--restore", "tocsin apply --no-restart", "-[CP]|--restore"),
    ("cmgetconf", "--history", "tocsin undo --list", "--history"),
    ("cmgetconf", "--save", "tocsin save", "--save"),
    ("cmdeleteconf", "-p", "tocsin delete", "-p"),
    ("cmdeleteconf", "-f", "tocsin delete --cluster", ""),
    ("cmmodpkg -v", "-m off", "tocsin maintain -v --end", "-m off"),
    ("cmmodpkg", "-m off", "tocsin maintain --end", "-m off"),
    ("cmmodpkg", "-m on", "tocsin maintain", "-m on"),
    ("cmdo --rolling", "--preview", "tocsin patch -t", "--preview"),
    ("cmdo", "--(rolling|continue|status|abort)", "tocsin patch", "--rolling"),
    ("cmsync", "", "tocsin copy", "-p"),
    ("cmmakepkg -n", "", "tocsin make", ""),
    ("cmdeploycl", "-n", "tocsin deploy", ""))
VERBS = [verb for _, _, verb, _ in TRANSLATIONS]


def _translated(call):
    for command, needed, verb, implied in TRANSLATIONS:
        rest = call.removeprefix(command)
        if rest != call and re.search(rf"(^| )({needed})( |$)", rest):
            return verb + re.sub(rf" ({implied})(?!\S)", "", rest) if implied else verb + rest
    return call


def translated(text, chosen=lambda: True):
    """The same line with verbs in the place of the chosen commands."""
    return re.sub(r"\bcm[^;&|]*", lambda call: _translated(call[0]) if chosen() else call[0], text)


def equip(operator):
    return type(operator.__name__, (Verbs, operator), {})


class Verbs:
    def __init__(self, player, seed):
        super().__init__(player, seed)
        self.wording = random.Random(f"verbs {seed}")

    def _prefers_verb(self, share=0.5):
        return self.wording.random() < share

    def steps(self):
        for step in super().steps():
            prompt, mark, text = step.partition("# ")
            yield prompt + mark + translated(text, self._prefers_verb)

    def _give(self, command, node=None):
        if self.wording.random() < 0.15:
            yield from super()._give(self._fill(self.wording.choice(commands.HARMLESS)), node)
        yield from super()._give(command, node)

    def _apply(self, changed, before, options=""):
        """Nodes come and go by a verb first.  The files then make the book exact again."""
        here = self._here()
        # Few seeds change their nodes at all.
        text = "-C" in options and self._prefers_verb(0.8) and self.world.ask(here, "cmgetconf")
        for node in sorted({*book.content(text)["node_name"]} ^ {*self.nodes}) if text else ():
            form = commands.ADD if node in self.nodes else commands.RETIRE
            yield from super()._give(self._fill(form.replace("NODE", node)), here)
        yield from super()._apply(changed, before, options)
