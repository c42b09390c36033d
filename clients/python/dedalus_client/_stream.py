"""A TCP connection, with or without TLS."""

import contextlib
import os
import socket
import ssl
import weakref
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from functools import partial
from typing import Any, cast

from . import _limits
from ._options import FileReader, Options
from ._runtime import Runtime, is_ready

# The limit on silence applies to each piece, so a slow network can still carry a large batch.
_PIECE_BYTES = 64 << 10

_SOCKETS: weakref.WeakSet[socket.socket] = weakref.WeakSet()


def _close_inherited_sockets() -> None:
    """Keep a forked child from using its parent's connections, and from holding them open."""
    for sock in list(_SOCKETS):
        sock.close()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_close_inherited_sockets)


class NoThreadError(OSError):
    """The system has refused a helper thread."""


async def evaluate[T](function: Callable[[], T], options: Options, runtime: Runtime) -> T:
    """Call a function that cannot be interrupted, without tying a call's deadline to it."""
    if isinstance(function, FileReader):
        return cast(T, function())
    # A future would turn some exceptions, such as CancelledError, into its own state.
    future: Future[tuple[T] | Exception] = Future()

    def job() -> None:
        if future.set_running_or_notify_cancel():
            try:
                future.set_result((function(),))
            except Exception as error:
                future.set_result(error)
            except BaseException as error:
                future.set_result(RuntimeError(repr(error)))

    try:
        if not options.helpers.put(job):
            raise NoThreadError("the process cannot start a thread")
        outcome = await runtime.result(future)
    finally:
        if not options.is_inherited():
            options.helpers.withdraw(job)
    if isinstance(outcome, Exception):
        raise outcome
    return outcome[0]


class Stream:
    def __init__(self, options: Options, runtime: Runtime) -> None:
        self._options = options
        self._runtime = runtime
        self._socket: socket.socket | None = None
        self._tls: ssl.SSLObject | None = None

    def is_open(self) -> bool:
        return self._socket is not None

    def is_usable(self) -> bool:
        """An idle connection becomes readable when the server closes it."""
        return self._socket is not None and not is_ready(self._socket, 0)

    async def connect(self) -> None:
        failure = OSError(f"{self._options.host} has no address")
        for family, kind, protocol, _, address in await self._resolve():
            try:
                self._socket = sock = socket.socket(family, kind, protocol)
                _SOCKETS.add(sock)
                sock.setblocking(False)
                sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                await self._runtime.connect(sock, address, _limits.CONNECT_SECONDS)
                break
            except OSError as error:
                self.close()
                failure = error if error.args else TimeoutError("connecting has timed out")
        else:
            raise failure
        if tls := self._options.tls:
            context = await evaluate(tls, self._options, self._runtime) if callable(tls) else tls
            self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
            self._tls = context.wrap_bio(
                self._incoming, self._outgoing, server_hostname=self._options.host
            )
            await self._with_input(self._tls.do_handshake, _limits.CONNECT_SECONDS)
            await self._runtime.send(sock, self._outgoing.read(), _limits.CONNECT_SECONDS)

    async def _resolve(self) -> Sequence[tuple[int, int, int, str, Any]]:
        host = self._options.host
        resolve = partial(socket.getaddrinfo, host, self._options.port, type=socket.SOCK_STREAM)
        with contextlib.suppress(socket.gaierror):
            return resolve(flags=0 if host == "localhost" else socket.AI_NUMERICHOST)
        return await evaluate(resolve, self._options, self._runtime)

    async def send(self, data: bytes) -> None:
        assert self._socket
        for start in range(0, len(data), _PIECE_BYTES):
            piece = data[start : start + _PIECE_BYTES]
            if self._tls:
                self._tls.write(piece)
                piece = self._outgoing.read()
            await self._runtime.send(self._socket, piece, _limits.SILENCE_SECONDS)

    async def receive(self) -> bytes:
        """Return the next bytes, or none at the end."""
        assert self._socket
        seconds = _limits.SILENCE_SECONDS
        if not self._tls:
            return await self._runtime.receive(self._socket, seconds)
        try:
            return await self._with_input(partial(self._tls.read, _PIECE_BYTES), seconds)
        except ssl.SSLEOFError, ssl.SSLZeroReturnError:
            return b""

    async def _with_input[T](self, operation: Callable[[], T], seconds: float) -> T:
        """Repeat a TLS operation until it has had enough input."""
        assert self._socket
        while True:
            with contextlib.suppress(ssl.SSLWantReadError):
                return operation()
            if self._outgoing.pending:
                await self._runtime.send(self._socket, self._outgoing.read(), seconds)
            if data := await self._runtime.receive(self._socket, seconds):
                self._incoming.write(data)
            else:
                self._incoming.write_eof()

    def close(self) -> None:
        sock, self._socket, self._tls = self._socket, None, None
        if sock:
            sock.close()
