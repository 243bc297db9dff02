# SPDX-License-Identifier: GPL-2.0-or-later
"""What the machines have installed: Tocsin, and the applications of guest/."""
import pathlib
import platform
import shutil
import subprocess

from lab import extra, network, released, testbed

import rooms

HERE = pathlib.Path(__file__).resolve().parent
TOP = HERE.parent.parent
SCRIPTS = ("s1", "s2", "s3")
MISHAP_SCRIPTS = ("s5", "s6", "s7", "s8")       # of the packages of mishaps.py
UNITS = ("u1", "u2")
BOXES = ("b1", "b2")        # units whose work is in another cgroup
CLIENTS = ("d1", "d2")      # the same, with a main process that is only a client
LOGINS = ("l1", "l2")       # commands that run below "su -"
PAM_FILES = "usr/share/logins"
ADDRESSES = ("80", "81")
AGENTS = ("a1", "a2")
GROUPS = ("vg_a", "vg_b")
DIRECTORIES = ("f1", "f2")
INBOX = network.address("data", testbed.QS_INDEX)       # it takes mail and webhooks
STAND_IN = "selftests/conf/udp_module.c"
UEFI_CFLAGS = """-Os -Wall -Wextra -Werror -mabi=ms -mno-red-zone -mgeneral-regs-only -ffreestanding
-fpie -fno-stack-protector -fcf-protection=none -fno-ident -fno-asynchronous-unwind-tables"""


def _make(tree, *arguments):
    subprocess.run(["make", "-s", "-j2", "-C", tree, *arguments], stdout=subprocess.DEVNULL,
                   check=True)


class Stage:
    """A directory that is laid over the lab's image.  release: a commit, or "" for this tree."""

    def __init__(self, release, in_lab):
        self.release, self.in_lab = release, in_lab
        name = "-".join(filter(None, ("stage", "lab" if in_lab else "", release)))
        self.root = TOP / "build" / "cluster" / name

    def build(self):
        shutil.rmtree(self.root, ignore_errors=True)
        tree = TOP
        if self.release:
            installed = released.build(str(TOP), self.release, for_containers=not self.in_lab)
            shutil.copytree(installed, self.root, symlinks=True)
            tree = pathlib.Path(installed).parent.parent
        elif self.in_lab:
            _make(TOP, "install-lab", f"DESTDIR={self.root}")
        else:
            # The manual pages take seconds, and nobody reads them here.
            pages = ["--assume-old=man"] * (TOP / "build/release/man/man8").exists()
            _make(TOP / "userspace", *pages, "install", f"DESTDIR={self.root}")
            _make(TOP, "install-lab-libraries", f"DESTDIR={self.root}")
        self._applications()
        self._ssh()
        # The machines' root is an overlay, which does not tell its disks. Containers have none.
        serials = ("base", "stage", "node") if self.in_lab else ()
        self._write("etc/tocsin/own-disks", "".join(
            f"/dev/disk/by-id/virtio-{serial}\n" for serial in serials))
        if not self.in_lab:
            self._stand_ins(tree)
        self._alerts()
        for package in extra.fetch(("libpam-systemd",)):
            subprocess.run(["dpkg-deb", "-x", package, self.root / PAM_FILES], check=True)

    def _write(self, path, text):
        target = self.root / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(text)

    def _copy(self, source, path):
        self._write(path, "")
        shutil.copy(HERE / "guest" / source, self.root / path)

    def _link(self, path, target):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).symlink_to(target)

    def _unit(self, name, text):
        self._write(f"usr/lib/systemd/system/{name}.service", f"[Service]\n{text}\n")

    def _applications(self):
        for name in ("work", "volume", "page", "ends", "db", "idle", "talk", "writer", "vm",
                     "blocks", "outage", "memory", "kernel", "vmadmin", "pglines", "onlooker"):
            self._copy(name, f"usr/bin/{name}")
        shutil.copytree(HERE / "guest/writers", self.root / "usr/lib/lab/writers")
        subprocess.run(["cc", "-O2", "-static", "-Wall", "-Wextra", "-Werror", "-o",
                        self.root / "usr/bin/app", HERE / "guest/app.c"], check=True)
        subprocess.run(["cc", "-O2", "-shared", "-fPIC", "-D_GNU_SOURCE", "-Wall", "-Werror", "-o",
                        self.root / "usr/lib/lab/drift.so", HERE / "guest/drift.c"], check=True)
        if platform.machine() == "x86_64":
            self._guests()
        self._copy("openstack", "usr/bin/openstack")
        self._copy("fence_rig", "usr/sbin/fence_rig")
        self._unit("witness", "ExecStart=/usr/bin/app witness\n[Unit]\nDefaultDependencies=no\n"
                   "[Install]\nWantedBy=sysinit.target")
        for name in SCRIPTS + MISHAP_SCRIPTS:
            self._copy("script", f"opt/{name}")
        self._write("opt/typo", '#!/bin/sh\n[ "$1" = validate ] || exec wrok "$1"\n')
        (self.root / "opt/typo").chmod(0o755)
        self._unit("typo", "Type=oneshot\nRemainAfterExit=yes\nExecStart=cat /etc/typo.yml\n"
                   "ExecStop=cat /etc/typo.yml")
        for name in UNITS:
            self._unit(name, f"ExecStart=/usr/bin/app service {name}")
        self._unit("rooms", rooms.UNIT)
        for name in BOXES:
            self._write(f"usr/lib/systemd/system/{name}.target", f"[Unit]\nWants={name}.service\n")
            self._unit(f"{name}-all", "Type=oneshot\nRemainAfterExit=yes\nExecStart=true\n[Unit]\n"
                       f"Wants={name}.service")
            self._write(f"usr/lib/systemd/system/{name}.timer",
                        "[Timer]\nOnActiveSec=1ms\nAccuracySec=1ms\n")
        self._unit("web", "ExecStart=/usr/bin/app service web")
        self._unit("route", "ExecStart=ip route replace default via 192.168.10.254\n[Unit]\n"
                   "DefaultDependencies=no")
        for name in BOXES:
            self._unit(name, f"Type=oneshot\nRemainAfterExit=yes\nExecStart=work start {name}\n"
                       f"ExecStop=work stop {name}")
        for name in CLIENTS:
            self._unit(name, f"ExecStartPre=work start {name}\nExecStart=work attach {name}\n"
                       f"ExecStop=work stop {name}")
        self._copy("control", "opt/control")
        self._copy("monitor", "opt/monitor")
        self._write("usr/share/cib.xml", (TOP / "selftests/view/pacemaker/lab.xml").read_text())
        self._copy("agent", "usr/lib/ocf/resource.d/lab/work")
        for name in ("replica", "quiet"):
            self._copy("replica", f"usr/lib/ocf/resource.d/lab/{name}")
        self._copy("script", "usr/lib/tocsin/modules/lab/work/script")
        self._write("usr/lib/tocsin/modules/lab/work/attributes", "attribute VERSION\n")
        for name in GROUPS + DIRECTORIES:
            (self.root / "srv" / name).mkdir(parents=True)

    def _guests(self):
        sector = self.root / "usr/lib/lab/vm"
        # At the full pace the guest takes the whole processor of an emulated node.
        pace = (20, 16) if self.in_lab else (50, 1)
        subprocess.run(["cc", f"-DHZ={pace[0]}", f"-DCOUNTS_PER_BLOCK={pace[1]}", "-c", "-o",
                        sector, HERE / "guest/vm.S"], check=True)
        subprocess.run(["objcopy", "-O", "binary", "-j", ".text", sector], check=True)
        subprocess.run(["cc", *UEFI_CFLAGS.split(), f"-DCOUNTS_PER_BLOCK={max(4, pace[1])}", "-c",
                        "-o", f"{sector}.o", HERE / "guest/vm_uefi.c"], check=True)
        subprocess.run(["ld", "-m", "i386pep", "--subsystem", "10", "-s", "-e", "efi_main", "-o",
                        f"{sector}.efi", f"{sector}.o"], check=True)
        for name in ("vm_install.py", "vm_values.py"):
            self._copy(name, f"usr/lib/lab/{name}")

    def _ssh(self):
        """Root of each machine may log in to the others, as cmdeploycl needs it."""
        self._write("root/.ssh/config", "StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\n")
        self._write("etc/tmpfiles.d/systemd-nologin.conf", "")
        (self.root / "root").chmod(0o700)
        key = self.root / "root/.ssh/id_ed25519"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "lab", "-f", key],
                       check=True)
        shutil.copy(f"{key}.pub", key.parent / "authorized_keys")
        self._link("etc/systemd/system/sockets.target.wants/ssh.socket",
                   "/lib/systemd/system/ssh.socket")

    def _alerts(self):
        """Debian's dma as sendmail, and curl.  dma queues, changes its user, and forks."""
        for package in extra.fetch(("curl", "dma")):
            subprocess.run(["dpkg-deb", "-x", package, self.root], check=True)
        self._write("etc/dma/dma.conf", f"SMARTHOST {INBOX}\nPORT 2525\nNULLCLIENT\n")
        self._write("etc/tmpfiles.d/dma.conf",
                    "z /usr/sbin/dma 2755 root mail\nd /var/spool/dma 2770 root mail\n")
        self._copy("inbox", "usr/bin/inbox")
        self._unit("inbox", "ExecStart=/usr/bin/inbox serve\n[Unit]\nConditionHost=qs\n"
                   "[Install]\nWantedBy=multi-user.target")

    def _stand_ins(self, tree):
        """For what a container's kernel lacks: the module, and device-mapper."""
        if tree != TOP and (tree / STAND_IN).read_bytes() != (TOP / STAND_IN).read_bytes():
            shutil.copy(TOP / STAND_IN, tree / STAND_IN)
        cmcld = tree / "build/release/test/cmcld-udp"
        _make(tree / "userspace", cmcld)
        shutil.copy(cmcld, self.root / "usr/lib/tocsin/cmcld")
        shutil.rmtree(self.root / "lib", ignore_errors=True)
        self._link("usr/lib/systemd/system-shutdown/fence_rig", "/usr/sbin/fence_rig")
        self._write("etc/modprobe.d/lab.conf", "install tocsin /bin/true\n")
        shutil.copytree(TOP / "selftests/unit/cmlvmd/fake", self.root / "usr/lib/lab/fake")
        for name in ("lvm", "vgs", "dmsetup"):
            self._copy("lvm", f"usr/sbin/{name}")
        links = {"/run/lvm-state/vg": "/mnt/shared/vg", "/run/lvm-state/log": "/dev/null",
                 "/run/lvm-state/effect": "/usr/lib/lab/fake/effect"}
        disks = {ord(group[-1]): f"class/block/vd{group[-1]}" for group in GROUPS}
        links.update((f"/sys/dev/block/254:{n}", f"../../{disk}") for n, disk in disks.items())
        self._write("etc/tmpfiles.d/lab.conf", "".join(
            [f"d /sys/{disk}/slaves\n" for disk in disks.values()] +
            [f"L {path} - - - - {target}\n" for path, target in links.items()]))
