#!/usr/bin/env python3
"""Counts the TCP packets of a test cluster's node until standard input ends.

Usage: capture.py PORT TEXT
Prints "ready" when the capture has begun. At the end it prints the number of packets with data from or to
PORT, and the number of those that contain TEXT.
"""
import select
import socket
import struct
import sys

ALL_PROTOCOLS = 3
IPV4 = 0x0800

port, text = int(sys.argv[1]), sys.argv[2].encode()
capture = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ALL_PROTOCOLS))
capture.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 24)
print("ready", flush=True)
packets = matches = 0
while sys.stdin not in select.select([capture, sys.stdin], [], [])[0]:
    packet, address = capture.recvfrom(1 << 17)
    if address[1] == IPV4 and packet[9] == socket.IPPROTO_TCP:
        segment = packet[(packet[0] & 15) * 4:]
        data = segment[(segment[12] >> 4) * 4:]
        if data and port in struct.unpack("!HH", segment[:4]):
            packets += 1
            matches += text in data
print(packets, matches)
