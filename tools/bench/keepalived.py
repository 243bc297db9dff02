# SPDX-License-Identifier: GPL-2.0-or-later
"""keepalived as a contender.  It moves the address alone, and fences nothing."""
from lab import testbed

from .contender import TWIN, WEB, Contender, run_on

CONFIGURATION = """vrrp_instance web {{
    interface eth0
    virtual_router_id 80
    priority {priority}
    virtual_ipaddress {{
        {address}/24
    }}
}}
"""


class Keepalived(Contender):
    daemon = "keepalived"
    marks: dict[str, str] = {}      # it takes the address as soon as it notices

    def __init__(self) -> None:
        super().__init__("keepalived", "rivals",
                         "defaults; no fencing, and the service runs on all nodes")

    def form(self, lab: testbed.Lab) -> None:
        self.third, self.heir, self.victim = lab.nodes
        for node, priority in zip(lab.nodes, (50, 100, 150)):
            node.put(CONFIGURATION.format(priority=priority, address=WEB.address).encode(),
                     "/etc/keepalived/keepalived.conf")
        run_on(lab.nodes, f"systemctl start answer@{WEB.port} answer@{TWIN.port} keepalived")

    def start_twin(self) -> None:
        self.heir.run(f"ip address add {TWIN.address}/24 dev eth0")

    def version(self) -> str:
        return self.debian_versions("keepalived")
