"""Compares one thread's reads from the library's store with those of a bare socket.

python3 -m tests.reads URL

The contenders take turns, so that other load on the host affects them alike.
"""

import asyncio
import json
import re
import socket
import statistics
import sys
import time
from collections.abc import Callable
from urllib.parse import urlsplit

from dedalus_client import AsyncClient, Client

ROUNDS = 15
READS = 300
KEY = {"bucket": "b", "key": "k"}


def read_bare(sock: socket.socket) -> None:
    for _ in range(READS):
        body = json.dumps(KEY).encode()
        sock.sendall(
            b"POST /v1/requests/get HTTP/1.1\r\nHost: localhost\r\n"
            b"Content-Length: %d\r\n\r\n%s" % (len(body), body)
        )
        head, _, body = sock.recv(65536).partition(b"\r\n\r\n")
        assert re.match(rb"HTTP/1.1 200", head) and json.loads(body)["reply"] == "found"


def read_blocking(client: Client) -> None:
    for _ in range(READS):
        assert client.call("get", KEY).name == "found"


async def read_async(client: AsyncClient) -> None:
    for _ in range(READS):
        assert (await client.call("get", KEY)).name == "found"


def compare(contenders: dict[str, Callable[[], None]]) -> None:
    rates: dict[str, list[float]] = {name: [] for name in contenders}
    micros: dict[str, list[float]] = {name: [] for name in contenders}
    for _ in range(ROUNDS):
        for name, read in contenders.items():
            wall, cpu = time.perf_counter(), time.process_time()
            read()
            rates[name].append(READS / (time.perf_counter() - wall))
            micros[name].append((time.process_time() - cpu) / READS * 1e6)
    for name in contenders:
        rate = statistics.median(rates[name])
        share = rate / statistics.median(rates["socket"])
        cost = statistics.median(micros[name])
        print(f"{name:12} {rate:6.0f} reads/s ({share:.2f})  {cost:4.0f} µs of CPU time each")


def main(url: str) -> None:
    address = urlsplit(url)
    with (
        socket.create_connection((address.hostname, address.port or 80)) as sock,
        Client(url) as client,
        asyncio.Runner() as runner,
    ):
        client.call("put", {**KEY, "value": "v", "ttl": 0})
        async_client = AsyncClient(url)
        compare(
            {
                "socket": lambda: read_bare(sock),
                "Client": lambda: read_blocking(client),
                "AsyncClient": lambda: runner.run(read_async(async_client)),
            }
        )
        runner.run(async_client.aclose())


if __name__ == "__main__":
    main(sys.argv[1])
