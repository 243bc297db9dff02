# SPDX-License-Identifier: GPL-2.0-or-later
"""cmimport and allow-migrate.  The play plays/guests/imported-guest runs the result."""
import os

from imports import CARRIED, NOT_NEEDED, NOT_POSSIBLE, Import, cib, meta, primitive, scratch

ALLOW = meta(allow_migrate="true")
OPTION = "resource vm, option allow-migrate"
DOMAIN = "<domain type='kvm'><metadata><name>other</name></metadata><name>{}</name></domain>"


def guest(top, name="vm", inside=ALLOW, text=None, **parameters):
    (top / name).write_text(text or DOMAIN.format(f"{name}.1"))
    return primitive(name, "VirtualDomain", inside, **{"config": str(top / name), **parameters})


def with_defaults(text, kind, values):
    return text.replace("</configuration>", f"<{kind}>{values}</{kind}></configuration>")


def stays_cold(got, words):
    got.says(OPTION, NOT_POSSIBLE, words)
    got.says("resource vm", CARRIED)
    lines = sum(got.files.values(), [])
    assert "ocf_agent ocf:heartbeat:VirtualDomain" in lines and "live_migration yes" not in lines
    assert "attributes.sh" not in got.files and "hunter2" not in str(got.files)


def carried():
    """cmimport carries allow-migrate over, also from a group or the defaults, with its timeouts"""
    times = ('<operations><op name="migrate_to" timeout="120s"/><op name="stop" timeout="60"/>'
             "</operations>")
    with scratch() as top:
        got = Import(cib(guest(top, inside=ALLOW + times, force_stop="0",
                               autoset_utilization_cpu="true")))
        got.has("vm", "live_migration yes; migration_timeout 2min; service_name vm; "
                "ocf_agent ocf:tocsin:guest; ocf_param domain=vm.1")
        got.has("vm", "service_halt_timeout 90s")
        got.says("resource vm, parameter force_stop", NOT_NEEDED)
        assert not got.code and got.held() == ["vm"]
        assert got.files["vm.xml"] == [DOMAIN.format("vm.1")]
        assert got.files["attributes.sh"][-2:] == ["once vm.pkg define vm vm.1", "release vm"]
        got = Import(cib(f'<group id="g">{guest(top, inside="")}{ALLOW}</group>'))
        got.has("g", "live_migration yes; service_name vm")
        text = cib(guest(top, inside="") + guest(top, "off", meta(allow_migrate="false"))
                   + primitive("a"))
        got = Import(with_defaults(with_defaults(text, "rsc_defaults", ALLOW), "op_defaults",
                                   meta(timeout="500ms")))
        got.has("vm", "live_migration yes; migration_timeout 1s")
        assert not got.code and got.held() == ["vm"]
        for name, value in (("migration_speed", "10"), ("migrate_options", "--auto-converge")):
            got = Import(cib(guest(top, **{name: value})))
            got.says(OPTION, CARRIED)
            got.says(f"resource vm, parameter {name}", NOT_POSSIBLE, "tuning")


def uris():
    """an imported guest migrates over the transport and the network that it had"""
    suffix = {"migration_network_suffix": "-m"}
    with scratch() as top:
        for given, domain, uri, memory in (
                ({}, "", "qemu://%n/system", "tcp://%n"),
                ({"migration_transport": "ssh", "migration_user": "u", "migrateport": "7",
                  **suffix}, ".test", "qemu+ssh://u@%n-m.test/system?no_tty=1",
                 "tcp://%n-m.test:7"),
                ({"remoteuri": "qemu+tcp://%n:9/system", "migrateuri": "tcp://x%n", **suffix}, "",
                 "qemu+tcp://%n:9/system", "tcp://x%n"),
                ({"migrate_options": "--p2p  --migrateuri=tcp:%n:8", **suffix}, "",
                 "qemu://%n-m/system", "tcp:%n-m:8")):
            text = cib(guest(top, **given))
            for node in ("n1", "n2", "n3"):
                text = text.replace(f'"{node}"', f'"{node}{domain}"')
            Import(text).has("vm", f"ocf_param uri={uri}; ocf_param migrate_uri={memory}")


def cold():
    """a guest that cannot migrate stays with VirtualDomain, and cmimport says why"""
    with scratch() as top:
        os.mkfifo(top / "pipe")
        for given, words in (
                ({"config": str(top / "none")}, "cannot be read"),
                ({"config": str(top / "pipe")}, "cannot be read"),
                ({"text": "hunter2"}, "not the definition"),
                ({"text": DOMAIN.format("a").replace("kvm", "xen")}, "not the definition"),
                ({"text": DOMAIN.format("a" * 256)}, "not the definition"),
                *(({"text": DOMAIN.format(name)}, "name of its domain")
                  for name in ("", "7", "-a", "a b", "a&amp;b", "$(a)")),
                ({"hypervisor": "xen:///"}, "hypervisor"), ({"snapshot": "/srv"}, "snapshot"),
                ({"migrate_options": "--live --tls"}, "migrate_options"),
                ({"remoteuri": "lrm://"}, "not known"), ({"remoteuri": "%n" * 210}, "URI")):
            stays_cold(Import(cib(guest(top, **given))), words)
        stays_cold(Import(cib(f'<group id="g">{guest(top)}{primitive("a")}</group>')),
                   "other resources")
        got = Import(cib(guest(top) + guest(top, "b", "", config=str(top / "vm"))))
        got.says("resource b", NOT_POSSIBLE, "package vm has it already")
        assert got.packages() == ["vm"]
    Import(cib(primitive("vm", inside=ALLOW))).says(OPTION, NOT_POSSIBLE, "not VirtualDomain")


def ties():
    """an imported guest keeps its constraints, and migrates if they allow that"""
    tie = ('<rsc_colocation id="t{0}" rsc="{0}" with-rsc="{1}" score="INFINITY" '
           'influence="false"/>').format
    with scratch() as top:
        both = guest(top) + primitive("a")
        stays_cold(Import(cib(both, tie("vm", "a"))), "take along a")
        stays_cold(Import(cib(both, tie("a", "vm"))), "node of a")
        Import(cib(both, tie("a", "vm"))).has("vm", "priority 1")
        got = Import(cib(guest(top) + f'<clone id="c">{primitive("a")}</clone>', tie("vm", "c")))
        got.has("vm", "dependency_location same_node; live_migration yes")
        names = ["vm", *(f"v{number}" for number in range(150))]
        got = Import(cib(primitive("a") + "".join(guest(top, name) for name in names),
                         "".join(tie(name, "a") for name in names)))
        stays_cold(got, "take along a")
        assert len(got.packages()) == len(names) + 1


TESTS = [carried, uris, cold, ties]
