"""Runs the concurrent calls of a blocking client on an event loop in one thread.

That thread runs no code of the user, so it ends each call by its deadline.
"""

import asyncio
import contextlib
import selectors
import threading
from collections.abc import Callable
from concurrent.futures import Future, InvalidStateError
from functools import partial

from . import _limits
from ._call import Call, Outcome, Reply
from ._dispatcher import Dispatcher, SessionPool
from ._errors import ClosedError, NotSentError, UnknownOutcomeError
from ._options import Options
from ._workers import Workers

_TICK_SECONDS = 0.5

type Callback = Callable[[Future[Reply]], object]


class CallFuture(Future[Reply]):
    """Can be cancelled until its call has ended, and leaves its callbacks to other threads."""

    def __init__(self, call: Call, options: Options, cancel: Callable[[Call], None]) -> None:
        super().__init__()
        self._call: Call | None = call
        self._options = options
        self._cancel = cancel
        self._lock = threading.Lock()
        self._deferred: list[Callback] = []

    def add_done_callback(self, fn: Callback) -> None:
        # The callback of asyncio.wrap_future only wakes a loop, and must not wait behind others.
        if getattr(fn, "__module__", None) != "asyncio.futures":
            with self._lock:
                if not self.done():
                    self._deferred.append(fn)
                    return
        super().add_done_callback(fn)

    def cancel(self) -> bool:
        if self._options.is_inherited() or not super().cancel():
            return False
        with self._lock:
            call, self._call = self._call, None
        if call:
            call.is_cancelled = True
            self._cancel(call)
            # Only this wakes the threads in concurrent.futures.wait.
            self.set_running_or_notify_cancel()
            self.run_callbacks()
        return True

    def result(self, timeout: float | None = None) -> Reply:
        self._require_own_process()
        return super().result(timeout)

    def exception(self, timeout: float | None = None) -> BaseException | None:
        self._require_own_process()
        return super().exception(timeout)

    def _require_own_process(self) -> None:
        if self._options.is_inherited() and not self.done():
            raise UnknownOutcomeError("the call belongs to the process from before the fork")

    def settle(self, outcome: Outcome) -> bool:
        """Set the outcome, and return whether callbacks remain to be run."""
        try:
            if isinstance(outcome, Reply):
                self.set_result(outcome)
            else:
                self.set_exception(outcome)
        except InvalidStateError:
            return False
        with self._lock:
            self._call = None
            return bool(self._deferred)

    def run_callbacks(self) -> None:
        with self._lock:
            callbacks, self._deferred = self._deferred, []
        for callback in callbacks:
            super().add_done_callback(callback)


class Background:
    """The thread starts with the first call, and exits with the last connection."""

    def __init__(self, options: Options) -> None:
        self._options = options
        self._sessions = SessionPool(options)
        self._callbacks = Workers("dedalus-callback", _limits.CALLBACK_THREADS_MAX)
        self._changed = threading.Condition()
        self._inbox: list[tuple[Call, CallFuture]] = []
        self._dispatcher: Dispatcher | None = None
        self._thread: threading.Thread | None = None
        self._closing = asyncio.Event()
        self._is_closed = False
        # A call counts until its callbacks have run, and its bytes count until it has ended.
        self._calls = 0
        self._bytes = 0

    def start(self, call: Call, *, is_limited: bool) -> Future[Reply]:
        """Start a call. If it `is_limited`, first wait for space until its deadline."""
        future = CallFuture(call, self._options, self._cancel)
        with self._changed:
            if is_limited and not self._changed.wait_for(self._has_space, call.remaining()):
                raise NotSentError(
                    f"{call.request} was not sent: too many calls or their callbacks are pending"
                )
            if self._is_closed:
                raise NotSentError("the client is closed")
            dispatcher = self._dispatcher or self._launch()
            if not self._inbox:
                dispatcher.loop.call_soon_threadsafe(self._drain, dispatcher)
            self._inbox.append((call, future))
            self._calls += 1
            self._bytes += len(call.json)
        return future

    def close(self) -> None:
        with self._changed:
            self._is_closed = True
            self._changed.notify_all()
            thread = self._thread
            if self._dispatcher:
                self._dispatcher.loop.call_soon_threadsafe(self._closing.set)
        self._callbacks.close()
        if thread and thread is not threading.current_thread():
            thread.join(1 + _limits.RELEASE_SECONDS)

    def _has_space(self) -> bool:
        # A callback that waited for the space of other callbacks could wait for itself.
        calls_max = _limits.SUBMITTED_CALLS_MAX * (2 if self._callbacks.is_current() else 1)
        return self._is_closed or (
            self._calls < calls_max and self._bytes < _limits.SUBMITTED_BYTES_MAX
        )

    def _launch(self) -> Dispatcher:
        loop = None
        try:
            # A forked child shares an epoll instance with its parent, and could empty it.
            selector = getattr(selectors, "PollSelector", selectors.SelectSelector)()
            loop = asyncio.SelectorEventLoop(selector)
            dispatcher = Dispatcher(loop, self._sessions)
            self._closing = asyncio.Event()
            thread = threading.Thread(
                target=self._run, args=(dispatcher,), name="dedalus-client", daemon=True
            )
            thread.start()
        except (OSError, RuntimeError) as error:
            if loop:
                loop.close()
            raise NotSentError(f"the client cannot start its thread: {error}") from error
        self._dispatcher, self._thread = dispatcher, thread
        return dispatcher

    def _run(self, dispatcher: Dispatcher) -> None:
        with contextlib.closing(dispatcher.loop) as loop:
            loop.run_until_complete(self._serve(dispatcher))
        self._callbacks.help_out()

    async def _serve(self, dispatcher: Dispatcher) -> None:
        while not self._retire(dispatcher):
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(self._closing.wait(), _TICK_SECONDS)
            self._callbacks.grow()
        # An idle dispatcher has nothing to close, and a new thread may already use the sessions.
        if not dispatcher.is_idle():
            await dispatcher.close()

    def _retire(self, dispatcher: Dispatcher) -> bool:
        with self._changed:
            self._drain(dispatcher)
            if self._is_closed or dispatcher.is_idle():
                self._dispatcher = None
            return self._dispatcher is None

    def _drain(self, dispatcher: Dispatcher) -> None:
        with self._changed:
            if self._dispatcher is not dispatcher:
                return
            inbox, self._inbox = self._inbox, []
        for call, future in inbox:
            dispatcher.add(call, partial(self._deliver, future, len(call.json)))

    def _cancel(self, call: Call) -> None:
        with self._changed:
            if dispatcher := self._dispatcher:
                cause = ClosedError("it was cancelled")
                dispatcher.loop.call_soon_threadsafe(dispatcher.abandon, call, cause)

    def _deliver(self, future: CallFuture, size: int, outcome: Outcome) -> None:
        has_callbacks = future.settle(outcome)
        self._release(0 if has_callbacks else 1, size)
        if has_callbacks:
            # If no thread starts, the next tick tries again.
            self._callbacks.put(partial(self._run_callbacks, future))

    def _run_callbacks(self, future: CallFuture) -> None:
        try:
            future.run_callbacks()
        finally:
            self._release(1, 0)

    def _release(self, calls: int, size: int) -> None:
        with self._changed:
            self._calls -= calls
            self._bytes -= size
            self._changed.notify_all()
