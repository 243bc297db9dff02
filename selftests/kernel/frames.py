# SPDX-License-Identifier: GPL-2.0-or-later
"""The network devices that last words can go through, and those that they cannot."""
import spaces

DEVICES = ["virtio-net-pci,romfile=,id=plain", "virtio-net-pci,romfile=,id=standby,failover=on",
           "vmxnet3,romfile=", "qemu-xhci", "usb-net"]
DRIVERS = ["virtio_net", "vmxnet3", "xhci_pci", "cdc_ether", "rndis_host"]
STACK = ["bridge", "8021q", "bonding"]
KINDS = ["veth", *STACK, "xfrm_user", "ah4"]
IOMMU = ["-device", "intel-iommu"]
KILLED = "tocsin: TOC: cluster manager went away without disarming"
# Nothing but the crash kernel ends such a machine.
CRASH_KERNEL = "panic=0 crashkernel=32M "


def devices(names):
    return [word for device in names for word in ("-device", device)]


def cases(case):
    def reset(name, deed, witness, member_ms="60000", wiring=("", ""), **more):
        return case(f"gasp: {name}", "guest-gasp.sh", [deed, "1", "2", member_ms, wiring[0]],
                    panic=KILLED, pair=[witness, "2", "1", member_ms, wiring[1]], witness=True,
                    rt=False, unlucky="the peer only fell silent", **more)

    return [
        case("frame", "guest-frame.sh", append="crash_kexec_post_notifiers ", rt=False,
             modules=DRIVERS + KINDS, tools=[spaces.IP], qemu_args=devices(DEVICES)),
        case("frame: behind an IOMMU", "guest-frame.sh", ["iommu"], rt=False,
             append="crash_kexec_post_notifiers intel_iommu=on ", modules=["e1000"],
             tools=[spaces.IP], qemu_args=IOMMU + devices(["e1000,romfile="])),
        reset("a TOC is told through VLANs, a bridge and a bond", "kill", "all",
              wiring=("stack", "tags"), append="panic=3", modules=STACK,
              tools=[spaces.IP, "/usr/sbin/bridge"], qemu_args=devices(DEVICES[:1])),
        # The virtio_net of 6.1 has no byte queue limits.
        reset("a TOC is told beyond the byte queue limit", "limited", "all", append="panic=3",
              modules=["e1000"], adapter="e1000,romfile="),
        reset("a TOC is told through vmxnet3 behind an IOMMU, before the crash kernel", "dumped",
              "all", append=CRASH_KERNEL + "intel_iommu=on ", memory_mb=384, modules=["vmxnet3"],
              adapter="vmxnet3", qemu_args=IOMMU),
        reset("a driver that hangs does not keep the crash kernel away", "driver", "silence",
              "6000", append=CRASH_KERNEL, memory_mb=384, said="stuck: probe"),
    ]
