import os
import ssl
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future
from functools import partial
from pathlib import Path
from typing import Any, Self
from urllib.parse import urlsplit

from ._call import Call, Reply
from ._connection import Connection
from ._errors import NotSentError
from ._session import TIMEOUT_SECONDS_MAX, WAIT_SECONDS_MAX, Session

_QUEUED_CALLS_MAX = 16_384
_QUEUED_BYTES_MAX = 16 << 20
_BATCH_CALLS_MAX = 512
_BATCH_BYTES_MAX = 256 << 10
_BATCHES_MAX = 32
# Calls gather while this many batches are in flight and not yet slow.
_YOUNG_BATCHES_MAX = 2
_SLOW_SECONDS = 0.02


def token_file(path: str | os.PathLike[str]) -> Callable[[], str]:
    """Read the token from a file each time, because Kubernetes rotates it."""
    return Path(path).read_text


class Client:
    """Sends requests to one protocol. Share it between threads, but not across a fork.

    Args:
        url: Such as http://store.shop.svc:8080. The first call connects.
        timeout: The seconds after which a call is no longer retried, at most 240.
        tls: The trusted authorities and the client's certificate for an https URL, or a
            function that returns them for each connection.
        token: Returns the bearer token for each batch.
        repeatable: Requests that are safe to retry with the same session and id.
            The requests of a service need no entry.
    """

    def __init__(
        self,
        url: str,
        *,
        timeout: float = 30,
        tls: ssl.SSLContext | Callable[[], ssl.SSLContext] | None = None,
        token: Callable[[], str] | None = None,
        repeatable: Iterable[str] = (),
    ) -> None:
        address = urlsplit(url)
        if address.scheme not in ("http", "https") or not address.hostname:
            raise ValueError(f"expected a URL such as http://HOST:8080, not {url!r}")
        if address.scheme == "https":
            tls = tls or ssl.create_default_context()
        elif tls:
            raise ValueError(f"TLS needs an https URL, not {url!r}")
        if not 0 < timeout <= TIMEOUT_SECONDS_MAX:
            raise ValueError(f"the timeout must be between 0 and {TIMEOUT_SECONDS_MAX} seconds")
        declared = frozenset(repeatable)
        self._timeout = timeout
        self._process = os.getpid()
        self._closed = threading.Event()
        self._new_session: Callable[[], Session] = lambda: Session(
            Connection(address, tls, token), declared, self._closed
        )
        self._changed = threading.Condition()
        self._queue: deque[Call] = deque()
        self._queued_bytes = 0
        self._idle = [self._new_session()]
        self._busy: set[Session] = set()
        # The start of each batch in flight, oldest first. Waiting calls do not count.
        self._starts: dict[Session, float] = {}
        threading.Thread(target=self._dispatch, name="dedalus-client", daemon=True).start()

    @classmethod
    def from_binding(
        cls,
        directory: str | os.PathLike[str],
        *,
        timeout: float = 30,
        repeatable: Iterable[str] = (),
    ) -> Self:
        """Create a client for the protocol whose binding is in a directory.

        It reads the token again for each batch, and the CAs for each connection.
        """
        url = Path(directory, "uri").read_text().strip()
        token, authorities = Path(directory, "token"), Path(directory, "ca.crt")
        has_authorities = url.startswith("https:") and authorities.exists()
        context = partial(ssl.create_default_context, cafile=authorities)
        return cls(
            url,
            timeout=timeout,
            tls=context if has_authorities else None,
            token=token_file(token) if token.exists() else None,
            repeatable=repeatable,
        )

    def call(
        self, request: str, fields: Mapping[str, Any] | None = None, *, wait: float = 0
    ) -> Reply:
        """Send a request and return its first reply, or raise a DedalusError.

        `wait` lets the service withhold a reply that means "not yet" for up to 300 seconds.
        The timeout starts after the wait. Each waiting call has its own connection.
        """
        return self.submit(request, fields, wait=wait).result()

    def submit(
        self, request: str, fields: Mapping[str, Any] | None = None, *, wait: float = 0
    ) -> Future[Reply]:
        """Start a call. Blocks only while 16,384 calls or 16 MiB are queued.

        In a coroutine, await `asyncio.wrap_future(client.submit(...))`.
        """
        if not 0 <= wait <= WAIT_SECONDS_MAX:
            raise ValueError(f"the wait must be between 0 and {WAIT_SECONDS_MAX} seconds")
        if os.getpid() != self._process:
            raise NotSentError("the client belongs to another process; create one after the fork")
        call = Call(request, fields, wait, self._timeout)
        with self._changed:
            if not self._changed.wait_for(self._has_space, self._timeout):
                raise NotSentError("too many calls are queued")
            if self._closed.is_set():
                raise NotSentError("the client is closed")
            if wait:
                self._start([call])
            else:
                self._queue.append(call)
                self._queued_bytes += len(call.json)
                if len(self._queue) == 1:
                    self._changed.notify_all()
        return call.future

    def close(self) -> None:
        """End all calls and close the connections."""
        with self._changed:
            self._closed.set()
            for session in self._busy:
                session.connection.interrupt()
            for session in self._idle:
                session.connection.close()
            self._changed.notify_all()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _has_space(self) -> bool:
        return len(self._queue) < _QUEUED_CALLS_MAX and self._queued_bytes < _QUEUED_BYTES_MAX

    def _dispatch(self) -> None:
        with self._changed:
            while self._queue or not self._closed.is_set():
                now = time.monotonic()
                young = [start for start in self._starts.values() if now - start < _SLOW_SECONDS]
                if not self._queue or len(self._starts) >= _BATCHES_MAX:
                    self._changed.wait()
                elif len(young) >= _YOUNG_BATCHES_MAX:
                    self._changed.wait(young[0] + _SLOW_SECONDS - now)
                else:
                    self._starts[self._start(self._gather())] = now
                    self._changed.notify_all()

    def _gather(self) -> list[Call]:
        batch: list[Call] = []
        size = 0
        while self._queue and len(batch) < _BATCH_CALLS_MAX:
            if batch and size + len(self._queue[0].json) > _BATCH_BYTES_MAX:
                break
            batch.append(self._queue.popleft())
            size += len(batch[-1].json)
        self._queued_bytes -= size
        return batch

    def _start(self, batch: list[Call]) -> Session:
        """Use the latest idle session, because each new one leaves stored answers behind."""
        session = self._idle.pop() if self._idle else self._new_session()
        self._busy.add(session)
        threading.Thread(target=self._send, args=(session, batch), daemon=True).start()
        return session

    def _send(self, session: Session, batch: list[Call]) -> None:
        session.complete(batch)
        with self._changed:
            self._busy.remove(session)
            self._starts.pop(session, None)
            self._idle.append(session)
            if self._closed.is_set():
                session.connection.close()
            self._changed.notify_all()
