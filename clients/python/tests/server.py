"""A server that misbehaves as no router can be made to. The tests against routers are in cli/."""

import contextlib
import json
import queue
import select
import socket
import ssl
import threading
import time
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

# How long a test waits for something that takes milliseconds.
PATIENCE = 60

CHUNKED = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"

type Lines = list[dict[str, Any]]
type Responder = Callable[[socket.socket, Lines], object]


def eventually(holds: Callable[[], object]) -> None:
    end = time.monotonic() + PATIENCE
    while not holds():
        assert time.monotonic() < end, "timed out"
        time.sleep(0.005)


def replies(lines: Lines) -> bytes:
    """Return the fields of each request as its reply."""
    return "".join(
        json.dumps({"index": i, "status": 200, "reply": "done", "fields": line["fields"] or {}})
        + "\n"
        for i, line in enumerate(lines)
    ).encode()


def document(body: bytes) -> bytes:
    return b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)


def chunk(data: bytes) -> bytes:
    return b"%x\r\n%s\r\n" % (len(data), data)


def echo(sock: socket.socket, lines: Lines) -> None:
    sock.sendall(document(replies(lines)))


def silence(sock: socket.socket, _: Lines) -> None:
    sock.recv(1)


def dribble(sock: socket.socket, _: Lines) -> None:
    sock.sendall(CHUNKED)
    while not select.select([sock], [], [], 0.1)[0]:
        sock.sendall(chunk(b"\n"))


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, respond: Responder, tls: ssl.SSLContext | None = None) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.respond = respond
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server_port}"
        self.batches: queue.Queue[Lines] = queue.Queue()
        self.releases: queue.Queue[dict[str, int]] = queue.Queue()
        self.open: set[socket.socket] = set()
        self.connections = 0
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self) -> None:
        self.shutdown()
        self.server_close()


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Server

    def handle(self) -> None:
        self.server.connections += 1
        self.server.open.add(self.request)
        with contextlib.suppress(OSError):
            super().handle()
        self.server.open.remove(self.request)

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path == "/v1/sessions":
            opened = {"session": "8" + "0" * 31, "deduplicated": ["put"]}
            self.request.sendall(document(json.dumps(opened).encode()))
        elif self.path == "/v1/release":
            self.server.releases.put(json.loads(body))
            self.request.sendall(document(b"{}"))
        else:
            lines = [json.loads(line) for line in body.splitlines()]
            self.server.batches.put(lines)
            self.server.respond(self.request, lines)
