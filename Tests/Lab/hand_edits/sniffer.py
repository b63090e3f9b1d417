"""Counts the knet packets of a node until its standard input ends, and it has seen a few.

Prints the number of packets with a header in clear text, and the number of the others.
"""

import select
import socket
import sys

ETH_P_ALL = 0x0003
ETH_P_IP = 0x0800
KNET_PORTS = range(5405, 5421)
KNET_VERSION = 1
# Data, ping, pong, and the probe for the MTU with its reply.
KNET_TYPES = (0x00, 0x81, 0x82, 0x83, 0x84)
FEWEST_PACKETS = 4


def main() -> None:
    wire = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETH_P_ALL))
    print("listening", flush=True)
    sources = [wire.fileno(), sys.stdin.fileno()]
    clear = 0
    encrypted = 0
    while sys.stdin.fileno() in sources or clear + encrypted < FEWEST_PACKETS:
        ready, _, _ = select.select(sources, [], [], 10)
        if not ready and sys.stdin.fileno() not in sources:
            break
        if sys.stdin.fileno() in ready:
            sources.remove(sys.stdin.fileno())
        if wire.fileno() not in ready:
            continue
        packet, (_, protocol, *_) = wire.recvfrom(64)
        if protocol != ETH_P_IP or packet[9] != socket.IPPROTO_UDP or len(packet) < 32:
            continue
        if int.from_bytes(packet[22:24], "big") not in KNET_PORTS:
            continue
        version, kind, high_byte_of_nodeid = packet[28:31]
        if version == KNET_VERSION and kind in KNET_TYPES and high_byte_of_nodeid == 0:
            clear += 1
        else:
            encrypted += 1
    print(clear, encrypted)


if __name__ == "__main__":
    main()
