"""Lets the tests of all clients use these: driver.py blocking|asyncio URL TIMEOUT [CA TOKEN]

ClientDriver.java in cli/ describes the input and the output.
"""

import asyncio
import contextlib
import itertools
import json
import os
import stat
import sys
import threading
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from typing import Any

import dedalus_client as dedalus

TYPES: dict[str, Callable[[Any], object]] = {
    "$bytes": bytes.fromhex,
    "$text": lambda digits: bytes.fromhex(digits).decode(errors="surrogateescape"),
    "$float": float,
    "$set": frozenset,
    "$tuple": tuple,
}

interface, url, timeout, *files = sys.argv[1:]


def native(members: dict[str, Any]) -> object:
    tag = next(iter(members), "")
    return TYPES[tag](members[tag]) if tag in TYPES else members


def connect(timeout: float, token_millis: int) -> dedalus.Client | dedalus.AsyncClient:
    count = itertools.count(1)

    def slow_token() -> str:
        time.sleep(0 if next(count) % 3 else token_millis / 1000)
        return "token"

    create = dedalus.AsyncClient if interface == "asyncio" else dedalus.Client
    if files:
        tls, token = dedalus.ca_file(files[0]), dedalus.token_file(files[1])
        return create(url, timeout=timeout, tls=tls, token=token)
    return create(url, timeout=timeout, token=slow_token if token_millis else None)


async def close(client: dedalus.Client | dedalus.AsyncClient) -> None:
    if isinstance(client, dedalus.Client):
        client.close()
    else:
        await client.aclose()


def start(
    client: dedalus.Client | dedalus.AsyncClient, line: dict[str, Any]
) -> Awaitable[dedalus.Reply]:
    request, fields, wait = line["request"], line["fields"], line["wait"]
    if not isinstance(client, dedalus.Client):
        return client.call(request, fields, wait=wait)

    def call() -> None:
        try:
            future.set_result(client.call(request, fields, wait=wait))
        except Exception as error:
            future.set_exception(error)

    def call_back(_: object) -> None:
        # The callback of a future that has ended or is cancelled runs on the driver's loop.
        if threading.current_thread() is threading.main_thread():
            return
        time.sleep(line["callbackMillis"] / 1000)
        with contextlib.suppress(dedalus.DedalusError):
            client.call("read", fields)

    future: Future[dedalus.Reply]
    if line["blocks"]:
        future = Future()
        threading.Thread(target=call).start()
    else:
        future = client.submit(request, fields, wait=wait)
        if line["callbackMillis"]:
            future.add_done_callback(call_back)
    return asyncio.wrap_future(future)


def report(number: int, name: str, fields: object = None, began: float | None = None) -> None:
    millis = int((time.monotonic() - began) * 1000) if began else 0
    line = {"number": number, "name": name, "fields": fields, "millis": millis}
    print(json.dumps(line), flush=True)


async def run(client: dedalus.Client | dedalus.AsyncClient, line: dict[str, Any]) -> None:
    began, fields = time.monotonic(), None
    try:
        reply = await start(client, line)
        name, fields = reply.name, reply.fields
    except asyncio.CancelledError:
        name = "cancelled"
    except dedalus.UnknownOutcomeError:
        name = "unknown"
    except dedalus.ProblemError as problem:
        name = problem.kind
    except dedalus.NotSentError, ValueError:
        name = "not sent"
    report(line["number"], name, fields, began)


def sockets() -> int:
    count = 0
    for descriptor in os.listdir("/dev/fd"):
        with contextlib.suppress(OSError):
            count += stat.S_ISSOCK(os.fstat(int(descriptor)).st_mode)
    return count


async def main() -> None:
    lines = asyncio.StreamReader(limit=1 << 24)
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    client = connect(float(timeout), 0)
    tasks: dict[int, asyncio.Task[None]] = {}
    async for text in lines:
        line = json.loads(text, object_hook=native)
        number = line["number"]
        match line["command"]:
            case "call":
                tasks[number] = asyncio.Task(run(client, line), loop=loop, eager_start=True)
            case "cancel":
                tasks[number].cancel()
            case "reopen":
                await close(client)
                client = connect(line["timeout"], line["tokenMillis"])
                report(number, "reopened")
            case "resources":
                report(number, "used", {"threads": threading.active_count(), "sockets": sockets()})
    await close(client)
    await asyncio.gather(*tasks.values())


asyncio.run(main())
