# SPDX-License-Identifier: GPL-2.0-or-later
"""Captures what the nodes send, and finds packets of a package that has moved.

One socket on the host reads all taps, before the faults drop anything.  Its order tells what came
after a takeover, so no clock is needed."""
import contextlib
import dataclasses
import socket
import struct
import threading

ETH_P_ALL, ETH_P_IP, ETH_P_ARP = 3, 0x800, 0x806
SO_RCVBUFFORCE, SOL_PACKET, PACKET_STATISTICS = 33, 263, 6
RST = 4


@dataclasses.dataclass(frozen=True)
class Packet:
    node: str
    protocol: str
    source: str
    target: str
    ports: tuple = ()
    flags: int = 0


@dataclasses.dataclass(frozen=True)
class Work:
    """What shows a package: its address, the port of its client's server, and the port of its own
    server, which replicas reach by the node's address."""
    address: str
    calls: int = 0
    serves: int = 0

    def shows(self, packet):
        return packet.source == self.address or packet.ports[1:] == (self.calls,)


def _parse(node, kind, data):
    if kind == ETH_P_ARP:
        return Packet(node, "arp", socket.inet_ntoa(data[14:18]), socket.inet_ntoa(data[24:28]))
    ends, rest = map(socket.inet_ntoa, (data[12:16], data[16:20])), data[4 * (data[0] & 15):]
    if data[9] == socket.IPPROTO_TCP:
        return Packet(node, "tcp", *ends, struct.unpack("!HH", rest[:4]), rest[13])
    if data[9] == socket.IPPROTO_UDP:
        return Packet(node, "udp", *ends, struct.unpack("!HH", rest[:4]))
    return Packet(node, f"ip {data[9]}", *ends)


@contextlib.contextmanager
def capture():
    """Yields a list, which has the packets when the block has ended."""
    frames, packets, over = [], [], threading.Event()

    def read():
        """Until it has caught up after the end."""
        while True:
            try:
                data, (tap, kind, way, *_) = sock.recvfrom(80, socket.MSG_DONTWAIT)
            except BlockingIOError:
                if over.is_set():
                    return
                over.wait(0.1)
                continue
            if "." in tap and way != socket.PACKET_OUTGOING and kind in (ETH_P_IP, ETH_P_ARP):
                frames.append((tap.split(".")[0], kind, data))

    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_ALL)) as sock:
        sock.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 256 << 20)
        thread = threading.Thread(target=read)
        thread.start()
        try:
            yield packets
        finally:
            over.set()
            thread.join()
        _, lost = struct.unpack("II", sock.getsockopt(SOL_PACKET, PACKET_STATISTICS, 8))
    assert not lost, f"the capture has lost {lost} frames"
    packets += (_parse(*frame) for frame in frames)


def late(packets, node, work):
    """The node's packets of this work after the first of another node; None if there is no such
    takeover.  A TCP reset carries nothing, and answers a peer."""
    takeover = next((place for place, packet in enumerate(packets)
                     if packet.node != node and work.shows(packet)), None)
    if takeover is None:
        return None
    served = {(packet.target, packet.ports) for packet in packets[:takeover]
              if packet.node == node and packet.ports[:1] == (work.serves,)}
    return [packet for packet in packets[takeover:]
            if packet.node == node and not packet.flags & RST
            and (work.shows(packet) or (packet.target, packet.ports) in served)]
