"""Sessions, retries and the lines of a batch (docs/reference/batches.md), for both clients."""

import contextlib
import json
import random
import re
import time
from collections.abc import Callable
from http.client import HTTPException

from . import _limits
from ._call import Call, Reply, millis
from ._connection import Connection
from ._errors import AttemptError, ProblemError
from ._options import Options
from ._releases import Releases
from ._runtime import Runtime

# A new session belongs to the router that the connection reaches by then.
_AGE_SECONDS_MAX = 300
_ATTEMPT_SECONDS = 10
_FIRST_PAUSE_SECONDS = 0.05
_PAUSE_SECONDS_MAX = 1.0

_NUMBER = re.compile("[0-9a-f]{32}")
_DECODER = json.JSONDecoder()


class Session:
    """Has one connection and one batch at a time, so the batch's first id is its `low`."""

    def __init__(self, options: Options, runtime: Runtime, releases: Releases) -> None:
        self.connection = Connection(options, runtime)
        # Whether a service may store answers to the calls since the last release.
        self.has_answers = False
        self._is_service = False
        self._runtime = runtime
        self._releases = releases
        self._declared = self._repeatable = options.repeatable
        self._number = b""
        self._opened = 0.0
        self._last_id = 0

    async def complete(
        self, calls: list[Call], before_retry: Callable[[], None] | None = None
    ) -> None:
        """Send calls until all have ended or are cancelled.

        The caller interrupts this at the last deadline, and then ends the remaining calls.
        """
        if time.monotonic() - self._opened > _AGE_SECONDS_MAX:
            self._replace()
        for call in calls:
            self._last_id += 1
            call.id = self._last_id
        first, pause = calls[0], _FIRST_PAUSE_SECONDS
        try:
            await self._attempt(calls)
            while calls := [call for call in calls if call.is_open()]:
                if before_retry:
                    before_retry()
                await self._runtime.sleep(random.uniform(pause / 2, pause))
                pause = min(2 * pause, _PAUSE_SECONDS_MAX)
                await self._attempt(calls)
        except BaseException:
            self.connection.close()
            raise
        finally:
            # Closing the connection ends a wait, but the router may notice that late.
            if first.wait and not isinstance(first.outcome, (Reply, ProblemError)):
                self._replace()

    def give_up_answers(self) -> None:
        """Queue a release. The session must have no open call."""
        if self.has_answers:
            self.has_answers = False
            self._releases.add(self._number.decode(), self._last_id + 1)

    def _replace(self) -> None:
        self.give_up_answers()
        self._number = b""

    async def _attempt(self, calls: list[Call]) -> None:
        missing: dict[int, Call] | None = None
        try:
            if not self._number:
                await self._open()
            await self.connection.prepare()
            # Connecting takes time, so only now is it known which calls are still wanted.
            calls, timeout = self._select(calls)
            if calls:
                missing = dict(enumerate(calls))
                self.has_answers = self._is_service
                query = (self._number, calls[0].id, millis(timeout))
                await self.connection.post(
                    b"/v1/batch?session=%s&low=%d&timeout=%dms" % query,
                    b"".join([call.begin() for call in calls]),
                )
                await self._read(missing)
        except Exception as error:
            self.connection.close()
            failure = _failure(error)
            if missing is None:
                failure.uncertain = False
            for call in calls if missing is None else missing.values():
                call.fail(failure, call.request in self._repeatable)

    async def _open(self) -> None:
        await self.connection.prepare()
        await self.connection.post(b"/v1/sessions", b"")
        opened = json.loads(await self.connection.read_document())
        if not _NUMBER.fullmatch(opened["session"]):
            raise HTTPException("the server has returned no session")
        self._repeatable = self._declared.union(opened["deduplicated"])
        self._is_service = bool(opened["deduplicated"])
        self._number, self._opened = opened["session"].encode(), time.monotonic()

    def _select(self, calls: list[Call]) -> tuple[list[Call], float]:
        """Return the calls to send, and the time that the router gets for them."""
        selected, timeout = [], 0.0
        for call in calls:
            if (remaining := call.remaining()) <= 0:
                call.abandon()
            elif call.is_open():
                selected.append(call)
                # A call that cannot be retried gets all its time in one attempt.
                repeatable = call.request in self._repeatable
                limit = _ATTEMPT_SECONDS if repeatable else _limits.TIMEOUT_SECONDS_MAX
                timeout = max(timeout, min(limit, remaining))
        return selected, timeout

    async def _read(self, missing: dict[int, Call]) -> None:
        """End the attempts of calls, and remove them from `missing`."""
        pending = bytearray()
        while missing:
            if not (data := await self.connection.read()):
                raise EOFError("the response is incomplete")
            pending += data
            if b"\n" in data:
                *lines, pending = pending.split(b"\n")
                for line in lines:
                    if text := line.decode().strip():
                        self._settle(text, missing)
            if len(pending) > _limits.LINE_BYTES_MAX:
                raise HTTPException("a line of the response is too long")
            if missing and not any(call.is_open() for call in missing.values()):
                raise ConnectionAbortedError("no call needs the rest of the response")
        # Only a connection whose response has ended is used again.
        if not self.connection.is_complete():
            with contextlib.suppress(OSError, EOFError):
                await self.connection.read()
            if not self.connection.is_complete():
                self.connection.close()

    def _settle(self, text: str, missing: dict[int, Call]) -> None:
        line = _DECODER.decode(text)
        call = missing[line["index"]]
        if "problem" in line:
            call.fail(AttemptError.of_problem(line["problem"]), call.request in self._repeatable)
        else:
            call.end(Reply(line.get("reply", ""), line["status"], line.get("fields", {})))
        del missing[line["index"]]


def _failure(error: Exception) -> AttemptError:
    if isinstance(error, AttemptError):
        failure = error
    else:
        failure = AttemptError(error, uncertain=True, temporary=True)
    if isinstance(failure.cause, TimeoutError) and not failure.cause.args:
        failure.cause = TimeoutError("the router is silent")
    return failure
