# SPDX-License-Identifier: GPL-2.0-or-later
"""Package files that would run something on two nodes."""
from mock import PROGRAM
from package_files import place

MULTI = "package_type multi_node;"


def agent(name, *parameters):
    full = name if ":" in name else f"heartbeat:{name}"
    return f"service_name s@;ocf_agent ocf:{full}" + "".join(f";ocf_param {p}" for p in parameters)


def expect(severity, words, *packages):
    with place() as (top, run):
        for n, text in enumerate(packages):
            (top / f"t{n}").write_text(f"package_name t@;recovery_policy manual;{text};"
                                       .replace("@", str(n)).replace(";", "\n"))
        files = " ".join(f"-P t{n}" for n in range(len(packages)))
        said = run("-c", f'"$0" cmcheckconf --files-only {files} 2>&1; echo $?', PROGRAM,
                   program="sh").splitlines()
    assert said.pop() == str(int(severity == "error")), (packages, said)
    assert f" {severity}: " in said[0] and words in said[0] if severity else not said, (
        packages, said)


def twins():
    """cmcheckconf refuses two packages whose agents manage the same thing"""
    for words, one, two in (
            ("agent and parameters", agent("a:b", "c=1", "d=/e/f"),
             agent("a:b", '"d=/e//f/"', 'c="1"', "g=")),
            ("agent and parameters", agent("nginx"), agent("nginx")),
            ("address", agent("IPaddr2", "ip=10.0.0.91"),
             "ip_subnet 10.0.0.0;ip_address 10.0.0.91"),
            ("address", agent("IPaddr2", "ip=fd00::A"), agent("IPv6addr", "ipv6addr=fd00:0::a")),
            ("volume group", "vg v", agent("LVM-activate", "vgname=v")),
            ("device", *[agent("Filesystem", "device=/dev/a", "directory=/@", "fstype=xfs")] * 2),
            ("data directory", *[agent("pgsql", "pgdata=/d", "pgport=1@")] * 2),
            ("container name", agent("docker", "image=a"), agent("docker", "image=b", "name=s0")),
            ("state file", *[agent("Dummy", "state=/s")] * 2),
            ("agent and parameters", *[MULTI + agent("a:b", "c=1")] * 2)):
        expect("error", f"package t0 has it already, with the same {words}", one, two)
    expect("warning", "same agent", agent("a:b"), agent("a:b"))
    for text in (agent("Dummy"), agent("pacemaker:Dummy"), agent("MailTo", "email=root"),
                 agent("a:b", "c=@"), agent("docker", "image=a"),
                 agent("Route", "destination=default", "table=1@"),
                 agent("Filesystem", "device=s:/x", "directory=/@", "fstype=nfs")):
        expect("", "", text, text)
    expect("", "", *(f"{MULTI}node_name {node};{agent('a:b', 'c=1')}" for node in ("n1", "n2")))
    expect("error", "only one node", MULTI + agent("IPaddr2", "ip=10.0.0.91"))
    expect("", "", MULTI + agent("IPaddr2", "ip=10.0.0.91", "nic=lo"))


def container_traps():
    """cmcheckconf names a container's client as service_cmd, and a restart policy"""
    for severity, command in (("error", "/usr/bin/docker run --rm a"),
                              ("error", "/usr/bin/podman --log-level=info container start -a b"),
                              ("error", "/usr/bin/docker-compose -f /a.yml up"),
                              ("warning", "/bin/sh -c 'docker rm a && exec docker run b'"),
                              ("error", "/bin/sh -c 'exec docker run --restart=always b'"),
                              ("", "/usr/bin/docker exec a run"), ("", "/opt/docker/app run"),
                              ("", "/usr/bin/docker events | /opt/app start")):
        expect(severity, "tocsin make --container", f'service_name s@;service_cmd "{command}"')
    for severity, options in (("error", "--restart=always"), ("error", "--restart on-failure:3"),
                              ("error", "-e A=b|c --restart  unless-stopped --init"),
                              ("", "--restart=no"), ("", "-e restart=always")):
        for engine in ("docker", "podman"):
            expect(severity, "restart policy", agent(engine, "image=a", f'"run_opts={options}"'))


TESTS = [twins, container_traps]
