"""Reads all TCP packets of its network namespace. Prints a line when it listens, then "STORE PORT PORT" for each marker."""
import re
import socket
import struct

ALL_PROTOCOLS, IPV4, SO_RCVBUFFORCE = 0x0003, 0x0800, 33

packets = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
packets.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 1 << 27)
print(flush=True)
while True:
    packet, (interface, protocol, *_) = packets.recvfrom(1 << 17)
    # On the loopback, the kubelet passes the tests' own commands to containerd.
    if interface == "lo" or protocol != IPV4 or packet[9] != socket.IPPROTO_TCP:
        continue
    for store in re.findall(rb"marker_of_([a-z]+)_", packet):
        print(store.decode(), *struct.unpack_from("!HH", packet, (packet[0] & 15) * 4), flush=True)
