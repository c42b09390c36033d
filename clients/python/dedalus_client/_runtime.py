"""The two ways to wait. Everything above them is written once, as coroutines.

`AsyncRuntime` suspends a coroutine. `BlockingRuntime` blocks the thread instead, so a coroutine
that uses it runs to its end in one step and needs no event loop.
"""

import asyncio
import concurrent.futures
import contextlib
import os
import select
import socket
import time
from collections.abc import Coroutine
from concurrent.futures import Future
from typing import Any, Protocol

_RECEIVE_BYTES = 64 << 10
# A blocked thread notices within this time that another one has closed the client.
_CHECK_SECONDS = 0.1


class Runtime(Protocol):
    """Waits for non-blocking sockets, and raises TimeoutError after `seconds` without progress."""

    async def connect(self, sock: socket.socket, address: Any, seconds: float) -> None: ...

    async def send(self, sock: socket.socket, data: bytes, seconds: float) -> None: ...

    async def receive(self, sock: socket.socket, seconds: float) -> bytes: ...

    async def sleep(self, seconds: float) -> None: ...

    async def result[T](self, future: Future[T]) -> T: ...


def is_ready(sock: socket.socket, seconds: float, *, to_write: bool = False) -> bool:
    if hasattr(select, "poll"):
        # select() fails for descriptors above 1023, but Windows has nothing else.
        poll = select.poll()
        poll.register(sock, select.POLLOUT if to_write else select.POLLIN)
        return bool(poll.poll(seconds * 1000))
    readers, writers = ([], [sock]) if to_write else ([sock], [])
    return any(select.select(readers, writers, writers, seconds))


class AsyncRuntime:
    """Uses the running event loop. Cancelling the task interrupts it."""

    def __init__(self) -> None:
        self._receives = 0

    async def connect(self, sock: socket.socket, address: Any, seconds: float) -> None:
        async with asyncio.timeout(seconds):
            await asyncio.get_running_loop().sock_connect(sock, address)

    async def send(self, sock: socket.socket, data: bytes, seconds: float) -> None:
        with contextlib.suppress(BlockingIOError):
            data = data[sock.send(data) :]
        if data:
            async with asyncio.timeout(seconds):
                await asyncio.get_running_loop().sock_sendall(sock, data)

    async def receive(self, sock: socket.socket, seconds: float) -> bytes:
        # sock_recv does not yield while data is ready, so a flood would stop all timers.
        self._receives += 1
        if self._receives % 8 == 0:
            await asyncio.sleep(0)
        async with asyncio.timeout(seconds):
            return await asyncio.get_running_loop().sock_recv(sock, _RECEIVE_BYTES)

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def result[T](self, future: Future[T]) -> T:
        return await asyncio.wrap_future(future)


class Interrupted(BaseException):
    """The blocking counterpart of CancelledError: the deadline has passed or the client closed."""


class BlockingRuntime:
    """Blocks one thread at a time. Any thread can set `is_closed`."""

    def __init__(self) -> None:
        self.is_closed = False
        self._deadline = 0.0

    def run(self, coroutine: Coroutine[None, None, None], deadline: float) -> None:
        """Run a coroutine to its end, or raise Interrupted."""
        self._deadline = deadline
        try:
            coroutine.send(None)
        except StopIteration:
            return
        raise AssertionError("the coroutine has awaited something other than its runtime")

    async def connect(self, sock: socket.socket, address: Any, seconds: float) -> None:
        try:
            sock.connect(address)
        except BlockingIOError, InterruptedError:
            self._wait(sock, seconds, to_write=True)
        if code := sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            raise OSError(code, os.strerror(code))

    async def send(self, sock: socket.socket, data: bytes, seconds: float) -> None:
        while data:
            try:
                data = data[sock.send(data) :]
            except BlockingIOError:
                self._wait(sock, seconds, to_write=True)

    async def receive(self, sock: socket.socket, seconds: float) -> bytes:
        while True:
            self._wait(sock, seconds, to_write=False)
            try:
                return sock.recv(_RECEIVE_BYTES)
            except BlockingIOError:
                continue

    async def sleep(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while step := self._step(end):
            time.sleep(step)

    async def result[T](self, future: Future[T]) -> T:
        while not future.done():
            concurrent.futures.wait([future], self._step(self._deadline))
        return future.result()

    def _wait(self, sock: socket.socket, seconds: float, to_write: bool) -> None:
        end = time.monotonic() + seconds
        while step := self._step(end):
            if is_ready(sock, step, to_write=to_write):
                return
        raise TimeoutError

    def _step(self, end: float) -> float:
        """Return how long the thread may block before the next check, or 0 at the end."""
        now = time.monotonic()
        if self.is_closed or now >= self._deadline:
            raise Interrupted
        return 0 if now >= end else min(end - now, self._deadline - now, _CHECK_SECONDS)
