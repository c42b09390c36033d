"""Gathers the calls on an event loop into batches, and enforces their deadlines."""

import asyncio
import contextlib
import time
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from . import _limits
from ._call import Call, Outcome
from ._connection import Connection
from ._errors import ClosedError
from ._options import Options
from ._releases import Releases
from ._runtime import AsyncRuntime
from ._session import Session


class SessionPool:
    """The idle sessions. They outlive their connections, and also the event loop."""

    def __init__(self, options: Options) -> None:
        self.releases = Releases()
        self._options = options
        # The time at which each became idle, oldest first.
        self._idle: dict[Session, float] = {}

    def take(self) -> Session:
        """Use the latest idle session, because each new one leaves stored answers behind."""
        if self._idle:
            return self._idle.popitem()[0]
        return Session(self._options, AsyncRuntime(), self.releases)

    def give(self, session: Session) -> None:
        self._idle[session] = time.monotonic()

    def disconnect(self, idle_seconds: float) -> float | None:
        """End the use of the sessions that have been idle so long. Return the time to the next."""
        now = time.monotonic()
        for session, since in self._idle.items():
            if session.connection.is_open() or session.has_answers:
                if now - since < idle_seconds:
                    return since + idle_seconds - now
                session.connection.close()
                session.give_up_answers()
        return None

    def give_up_answers(self) -> None:
        for session in self._idle:
            session.give_up_answers()

    async def release(self) -> None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(_limits.RELEASE_SECONDS):
                await self.releases.send(Connection(self._options, AsyncRuntime()))


@dataclass(eq=False, slots=True)
class _Batch:
    calls: list[Call]
    session: Session
    task: asyncio.Task[None]
    open_calls: int


@dataclass(slots=True)
class _Entry:
    deliver: Callable[[Outcome], None]
    timer: asyncio.TimerHandle
    batch: _Batch | None = None


class Dispatcher:
    """Only the thread of its loop may use it."""

    def __init__(self, loop: asyncio.AbstractEventLoop, sessions: SessionPool) -> None:
        self.loop = loop
        self._sessions = sessions
        self._open: dict[Call, _Entry] = {}
        self._queue: OrderedDict[Call, None] = OrderedDict()
        self._queued_waits: OrderedDict[Call, None] = OrderedDict()
        # The start of each batch in flight, oldest first.
        self._batches: dict[_Batch, float] = {}
        self._waits: set[_Batch] = set()
        self._next_dispatch: asyncio.Handle | None = None
        self._next_sweep: asyncio.Handle | None = None
        self._releasing: set[asyncio.Task[None]] = set()
        self._released_at = 0.0
        self._is_closed = False

    def add(self, call: Call, deliver: Callable[[Outcome], None]) -> None:
        """Start a call. `deliver` gets its outcome, and must not block."""
        call.on_end = self._ended
        timer = self.loop.call_later(call.deadline - time.monotonic(), self.abandon, call)
        self._open[call] = _Entry(deliver, timer)
        (self._queued_waits if call.wait else self._queue)[call] = None
        # The calls of one iteration of the loop share a batch.
        if call.wait or not self._next_dispatch:
            self._dispatch_after(0)

    def abandon(self, call: Call, cause: Exception | None = None) -> None:
        """End a call now, and its batch with its last call."""
        if entry := self._open.get(call):
            call.abandon(cause)
            if entry.batch and not entry.batch.open_calls:
                entry.batch.task.cancel()

    def is_idle(self) -> bool:
        """Return whether no call, task or connection is left."""
        return not (
            self._open or self._batches or self._waits or self._next_sweep or self._releasing
        )

    async def close(self) -> None:
        for call in list(self._open):
            self.abandon(call, ClosedError())
        self._is_closed = True
        for handle in self._next_dispatch, self._next_sweep:
            if handle:
                handle.cancel()
        self._sessions.disconnect(0)
        if batches := [*self._batches, *self._waits]:
            for batch in batches:
                batch.task.cancel()
            await asyncio.wait([batch.task for batch in batches])
        self._sessions.give_up_answers()
        await asyncio.gather(self._sessions.release(), *self._releasing)

    def _ended(self, call: Call, outcome: Outcome) -> None:
        entry = self._open.pop(call)
        entry.timer.cancel()
        if entry.batch:
            entry.batch.open_calls -= 1
        else:
            del (self._queued_waits if call.wait else self._queue)[call]
        entry.deliver(outcome)

    def _dispatch_after(self, seconds: float) -> None:
        if self._next_dispatch:
            self._next_dispatch.cancel()
        schedule = partial(self.loop.call_later, seconds) if seconds else self.loop.call_soon
        self._next_dispatch = schedule(self._dispatch)

    def _dispatch(self) -> None:
        self._next_dispatch = None
        while self._queued_waits and len(self._waits) < _limits.WAITS_MAX:
            self._waits.add(self._start([self._queued_waits.popitem(last=False)[0]]))
        while self._queue and len(self._batches) < _limits.BATCHES_MAX:
            now = time.monotonic()
            young = [at for at in self._batches.values() if now - at < _limits.SLOW_SECONDS]
            if len(young) >= _limits.YOUNG_BATCHES_MAX:
                self._dispatch_after(max(0, young[0] + _limits.SLOW_SECONDS - now))
                return
            self._batches[self._start(self._gather())] = now

    def _gather(self) -> list[Call]:
        calls: list[Call] = []
        size = 0
        for call in self._queue:
            size += len(call.json)
            if len(calls) == _limits.BATCH_CALLS_MAX or (calls and size > _limits.BATCH_BYTES_MAX):
                break
            calls.append(call)
        for call in calls:
            del self._queue[call]
        return calls

    def _start(self, calls: list[Call]) -> _Batch:
        session = self._sessions.take()
        # The loop's task factory could start the task before its calls know their batch.
        task = asyncio.Task(
            session.complete(calls, self._release_idle), loop=self.loop, name="dedalus-batch"
        )
        batch = _Batch(calls, session, task, len(calls))
        for call in calls:
            self._open[call].batch = batch
        task.add_done_callback(partial(self._finished, batch))
        return batch

    def _finished(self, batch: _Batch, task: asyncio.Task[None]) -> None:
        self._batches.pop(batch, None)
        self._waits.discard(batch)
        self._sessions.give(batch.session)
        error = None if task.cancelled() else task.exception()
        if batch.open_calls:
            cause = error if isinstance(error, Exception) else ClosedError("it was cancelled")
            for call in batch.calls:
                self.abandon(call, cause)
        if self._queue or self._queued_waits:
            self._dispatch_after(0)
        if self._is_closed:
            batch.session.connection.close()
        elif not self._next_sweep:
            self._sweep()

    def _sweep(self) -> None:
        delay = self._sessions.disconnect(_limits.IDLE_SECONDS)
        self._next_sweep = None if delay is None else self.loop.call_later(delay, self._sweep)
        self._start_release()

    def _release_idle(self) -> None:
        """Precedes a retry, because the answers of idle sessions can be what blocks it."""
        if time.monotonic() - self._released_at >= _limits.RELEASE_SECONDS:
            self._released_at = time.monotonic()
            self._sessions.give_up_answers()
            self._start_release()

    def _start_release(self) -> None:
        if self._sessions.releases.are_pending():
            task = asyncio.Task(self._sessions.release(), loop=self.loop, name="dedalus-release")
            self._releasing.add(task)
            task.add_done_callback(self._releasing.discard)
