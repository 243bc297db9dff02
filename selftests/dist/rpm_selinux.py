# SPDX-License-Identifier: GPL-2.0-or-later
"""The SELinux module of the RPM package, without a vendor's policy and without SELinux.

The module is compiled with a policy that only declares what it uses.  rpm runs the scriptlets in an
overlay of the host's root, in which stand-ins for SELinux's programs note their calls.
"""
import re
import tempfile
from pathlib import Path

from builds import equal, output, true

MODULE = "/usr/share/tocsin/tocsin.cil"
POLICY = """
(class process (transition noatsecure rlimitinh siginh)) (class dir (search))
(class file (entrypoint execute getattr map open read)) (classorder (process dir file))
(mls true) (sensitivity s0) (sensitivityorder (s0)) (sid kernel) (sidorder (kernel))
(user system_u) (role object_r) (userrole system_u object_r)
(userlevel system_u (s0)) (userrange system_u ((s0) (s0)))
(type init_t) (allow init_t self (dir (search))) (roletype object_r init_t)
(sidcontext kernel (system_u object_r init_t ((s0) (s0))))
"""
TYPES = "cluster_t cluster_exec_t unconfined_service_t var_run_t postgresql_var_run_t"
ATTRIBUTES = "file_type non_security_file_type non_auth_file_type exec_type entry_type"

SANDBOX = r"""
mount -t tmpfs scratch "$0" && cd "$0" && mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work overlay root
mount -t tmpfs run root/run && mount --rbind /dev root/dev && cp "$1" root/run/tocsin.rpm
exec chroot root sh -ec "$2"
"""
STAND_INS = r"""
export PATH=/usr/sbin:/usr/bin
rm -rf /etc/selinux /etc/tocsin
stand_in() {
    rm -f /usr/sbin/$1; printf '#!/bin/sh\n%s\n' "$2" >/usr/sbin/$1; chmod +x /usr/sbin/$1
}
stand_in systemctl '[ $1 != show ] || echo active'
stand_in selinuxenabled :
stand_in restorecon 'echo "CALL relabel"'
stand_in semodule 'case $* in
*--list*) [ ! -e /run/loaded ] || echo "200 tocsin cil" ;;
*" -i "*) [ -s $4 ] && true >/run/loaded && echo "CALL load" ;;
*" -r "*) rm /run/loaded && echo "CALL unload" ;;
esac'
policy() {
    mkdir -p /etc/selinux/targeted/policy && echo SELINUXTYPE=targeted >/etc/selinux/config
}
install() { rpm --nodeps -U --replacepkgs /run/tocsin.rpm; }
# Release 0.5 has no module.
old() { rpm --nodeps --noscripts -i /run/tocsin.rpm; }
module=/usr/libexec/tocsin/selinux-module
exec 2>&1
"""


def compiled_contexts(root, declarations):
    """Returns the module's file contexts as {path: type}."""
    with tempfile.TemporaryDirectory() as work:
        Path(work, "base.cil").write_text(POLICY + declarations, encoding="ascii")
        output("secilc", "base.cil", root + MODULE, cwd=work)
        lines = Path(work, "file_contexts").read_text(encoding="ascii").splitlines()
    return {line.split()[0].replace("\\", ""): line.split(":")[2] for line in lines}


def check_module(package):
    with tempfile.TemporaryDirectory() as root:
        output("sh", "-c", 'rpm2cpio "$0" | cpio -id', package, cwd=root)
        check_contexts(root)


def check_contexts(root):
    contexts = compiled_contexts(
        root, "".join(f"(type {name}) (roletype object_r {name})" for name in TYPES.split()) +
        "".join(f"(typeattribute {name})" for name in ATTRIBUTES.split()))
    equal(contexts, {"/usr/libexec/tocsin/cmsrvassistd": "cluster_exec_t",
                     "/usr/lib/ocf/resource.d/tocsin/guest": "tocsin_guest_exec_t",
                     "/run/tocsin-postgresql(/.*)?": "postgresql_var_run_t",
                     "/var/run/tocsin-postgresql(/.*)?": "postgresql_var_run_t"})
    equal([path for path in contexts if "(" not in path and not Path(root + path).is_file()], [])
    agent = Path(root, "usr/lib/ocf/resource.d/tocsin/postgresql").read_text(encoding="ascii")
    true("\nrun=/run/tocsin-postgresql/" in agent, "the agent has another directory")
    equal(compiled_contexts(root, ""), {})


def play(package, script, calls):
    with tempfile.TemporaryDirectory() as work:
        said = output("unshare", "-m", "sh", "-ec", SANDBOX, work, package, STAND_INS + script)
    true("scriptlet failed" not in said, said)
    equal(" ".join(re.findall("^CALL (.*)", said, re.M)), calls)
    return said


def check_scriptlets(package):
    said = play(package, "install; install; rpm --nodeps -e tocsin", "")
    true("SELinux" not in said, said)
    play(package, "policy; install; touch /etc/tocsin/cmclconfig; install; rpm --nodeps -e tocsin",
         "load relabel load relabel unload relabel")
    said = play(package, "policy; old; touch /etc/tocsin/cmclconfig; install; echo CALL advice;"
                "$module load", "advice load relabel")
    true("&& /usr/libexec/tocsin/selinux-module load &&" in said, said)
    said = play(package, "policy; old; mkdir -p /run/systemd/system; ! $module load", "")
    true("tocsin stop -f" in said, said)
