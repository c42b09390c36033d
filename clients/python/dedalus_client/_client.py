import contextlib
import threading
import time
from collections.abc import Mapping
from concurrent.futures import Future
from typing import Any, Self

from . import _limits
from ._background import Background
from ._call import Call, Reply
from ._connection import Connection
from ._errors import ClosedError, NotSentError
from ._options import Configured
from ._releases import Releases
from ._runtime import BlockingRuntime, Interrupted
from ._session import Session


class Client(Configured):
    """Sends requests to one protocol. Share it between threads, but not across a fork.

    One `call` at a time runs on its caller's thread. Further calls, and those of `submit`, share
    batches on a background thread.
    """

    def _set_up(self) -> None:
        self._runtime = BlockingRuntime()
        self._releases = Releases()
        self._session = Session(self._options, self._runtime, self._releases)
        self._session_lock = threading.Lock()
        self._background = Background(self._options)

    def call(
        self, request: str, fields: Mapping[str, Any] | None = None, *, wait: float = 0
    ) -> Reply:
        """Send a request and return its first reply, or raise a DedalusError.

        `wait` lets the service withhold a reply that means "not yet" for up to 300 seconds.
        The timeout starts after the wait. An exception such as KeyboardInterrupt cancels the call.
        """
        call = Call(request, fields, wait, self._options.timeout)
        self._options.require_own_process()
        if not self._session_lock.acquire(blocking=False):
            future = self._background.start(call, is_limited=False)
            try:
                return future.result()
            finally:
                future.cancel()
        try:
            if self._runtime.is_closed:
                raise NotSentError("the client is closed")
            self._runtime.run(self._session.complete([call]), call.deadline)
        except Interrupted:
            call.abandon(ClosedError() if self._runtime.is_closed else None)
        finally:
            self._session_lock.release()
            if self._runtime.is_closed:
                self._disconnect()
        if isinstance(call.outcome, Reply):
            return call.outcome
        assert call.outcome
        raise call.outcome

    def submit(
        self, request: str, fields: Mapping[str, Any] | None = None, *, wait: float = 0
    ) -> Future[Reply]:
        """Start a call. Blocks only while 16,384 calls or 16 MiB are pending.

        Cancelling the future ends the wait and the retries, but a request that was already sent
        may take effect. The future's callbacks run on other threads, and may make further calls.
        """
        call = Call(request, fields, wait, self._options.timeout)
        self._options.require_own_process()
        return self._background.start(call, is_limited=True)

    def close(self) -> None:
        """End all calls, and release connections and answers. In a forked child, do nothing."""
        if not self._options.is_inherited():
            self._runtime.is_closed = True
            self._disconnect()
            self._background.close()
            self._release()
            self._options.helpers.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _disconnect(self) -> None:
        """A call that is using the connection closes it when it ends."""
        if self._session_lock.acquire(blocking=False):
            try:
                self._session.connection.close()
            finally:
                self._session_lock.release()

    def _release(self) -> None:
        """Release the lone calls' session, unless a call is still ending."""
        if self._session_lock.acquire(blocking=False):
            try:
                self._session.give_up_answers()
                runtime = BlockingRuntime()
                sending = self._releases.send(Connection(self._options, runtime))
                with contextlib.suppress(Interrupted):
                    runtime.run(sending, time.monotonic() + _limits.RELEASE_SECONDS)
            finally:
                self._session_lock.release()
