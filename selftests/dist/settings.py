# SPDX-License-Identifier: GPL-2.0-or-later
"""Tools, flags and directories.  These tests use the objects of the usual build."""
import os
import re
import subprocess
import tempfile
from pathlib import Path

import builds
from builds import TOP, equal, make, true

RELEASE = TOP / "build/release"
DEFAULT = re.compile(r"(?<![\w/])/usr/(lib/tocsin|share/tocsin|share/doc/tocsin|lib/systemd)")


def commands(directory, *words, **environment):
    """What make would run for one daemon: compilations, archives, the link."""
    plain = {name: value for name, value in os.environ.items() if name != "WERROR"}
    said = make("-n", "-C", "userspace", f"B={directory}", f"{directory}/sbin/qs", *words,
                env={**plain, **environment})
    lines = [line.split() for line in said.replace("\\\n", " ").splitlines()
             if not line.startswith("printf")]
    kinds = [[line for line in lines if mark in line]
             for mark in ("-MT", "rcs", "-Wl,--start-group")]
    true(all(kinds), said[-2000:])
    return kinds


def all_have(lines, *words):
    for line in lines:
        true(set(words) <= set(line), f"{words} are not all in: {' '.join(line)}")


def variables(scratch):
    finder = Path(scratch, "finder")
    finder.write_text('#!/bin/sh\necho "-Dfound$1"\n')
    finder.chmod(0o755)
    given = {"CC": "own-cc", "AR": "own-ar", "CFLAGS": "-Os", "CPPFLAGS": "-Down",
             "LDFLAGS": "-Lown", "PKG_CONFIG": str(finder)}
    for compiled, archived, linked in (
            commands(scratch, **given),
            commands(scratch, *(f"{name}={value}" for name, value in given.items()))):
        all_have(compiled, "own-cc", "-Os", "-Down", "-Dfound--cflags", "-std=gnu23")
        all_have(archived, "own-ar")
        all_have(linked, "own-cc", "-Os", "-Lown", "-Dfound--libs")
        true("-O2" not in compiled[0], "the default flags stay")
    all_have(commands(scratch, "PKG_CONFIG=false")[2], "-lmnl", "-lgnutls", "-lprotobuf-c")


def warnings(scratch):
    true(not any("-Werror" in line for line in commands(scratch)[0]), "a plain build has -Werror")
    all_have(commands(scratch, WERROR="1")[0], "-Werror")
    all_have(commands(scratch, "FLAVOUR=asan")[0], "-Werror")


def old_compiler(scratch):
    said = subprocess.run(["make", "-C", TOP / "userspace", f"B={scratch}", f"{scratch}/settings",
                           "CC=cc -U__GNUC__ -D__GNUC__=15"], capture_output=True, text=True)
    true(said.returncode and "is not GCC 16 or newer" in said.stderr, said.stderr)


def rebuilds(scratch):
    target = f"{scratch}/obj/lib/base/base_clock.o"

    def compiles(*words):
        return "base_clock.c" in builds.output("make", "-C", "userspace", f"B={scratch}", target,
                                               *words)
    equal([compiles(), compiles(), compiles("prefix=/opt"), compiles("CFLAGS=-DA='\"b c\"'"),
           compiles("CFLAGS=-DA='\"b c\"'")], [True, False, True, True, False])


def directories(root):
    """The programs are not compiled again; the RPM packages' tests run relocated ones."""
    make("-C", "userspace", "install", f"--assume-old={RELEASE}/settings", f"DESTDIR={root}",
         "prefix=/opt/usr", "libexecdir=/opt/exec", "unitdir=/etc/units")
    equal(sorted(os.listdir(root)), ["etc", "opt"])
    builds.check_links(root)
    named = set()
    for path in set(builds.files(root)) - set(builds.programs(root)):
        if "/doc/" not in str(path):
            text = path.read_text(errors="replace")
            equal((path.name, DEFAULT.findall(text)), (path.name, []))
            named.update(re.findall(r"/opt/(?:usr|exec)/[\w/.-]*\w(?![\w\\])", text))
    true({"/opt/exec/tocsin/cmcld", "/opt/usr/lib/tocsin/modules/toolkit.sh",
          "/opt/exec/tocsin/legacy", "/opt/usr/sbin"} <= named, named)
    equal([name for name in named if not os.path.exists(root + name)], [])


def test(tap):
    with tap.case("settings: a plain make builds hardened programs"):
        make("userspace")
        builds.check_hardened(RELEASE / "sbin")
    for title, check in (
            ("CC, AR, CFLAGS, CPPFLAGS, LDFLAGS and PKG_CONFIG are honoured", variables),
            ("warnings are errors only for developers", warnings),
            ("a compiler before GCC 16 is refused", old_compiler),
            ("another flag or directory compiles again", rebuilds),
            ("units, scripts, links and manual pages follow the directories", directories)):
        with tap.case(f"settings: {title}"), tempfile.TemporaryDirectory() as scratch:
            check(scratch)
