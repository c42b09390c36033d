import json
import random
import threading
import time

from ._call import Call, Reply, millis
from ._connection import Connection
from ._errors import AttemptError

# A wait and its retries end before a service forgets the answer, after 10 minutes.
TIMEOUT_SECONDS_MAX = 240
WAIT_SECONDS_MAX = 300

# A new session belongs to the router that the connection reaches by then.
_AGE_SECONDS_MAX = 300
_ATTEMPT_SECONDS = 10
_FIRST_PAUSE_SECONDS = 0.05
_PAUSE_SECONDS_MAX = 1.0


class Session:
    """Has one connection and one batch at a time, so the batch's first id is its `low`."""

    def __init__(
        self, connection: Connection, repeatable: frozenset[str], closed: threading.Event
    ) -> None:
        self.connection = connection
        self._declared = self._repeatable = repeatable
        self._closed = closed
        self._number = ""
        self._opened = 0.0
        self._last_id = 0

    def complete(self, calls: list[Call]) -> None:
        """Send calls until all have ended."""
        if time.monotonic() - self._opened > _AGE_SECONDS_MAX:
            self._number = ""
        calls = [call for call in calls if call.future.set_running_or_notify_cancel()]
        for call in calls:
            self._last_id += 1
            call.id = self._last_id
        pause = _FIRST_PAUSE_SECONDS
        while calls := self._unfinished(calls):
            self._attempt(calls)
            if self._unfinished(calls):
                self._closed.wait(random.uniform(pause / 2, pause))
                pause = min(2 * pause, _PAUSE_SECONDS_MAX)

    def _unfinished(self, calls: list[Call]) -> list[Call]:
        """End the calls that are overdue, and return the open ones."""
        unfinished = []
        for call in calls:
            if call.future.done():
                continue
            if self._closed.is_set():
                call.abandon(ConnectionAbortedError("the client is closed"))
            elif call.remaining() <= 0:
                call.abandon()
            else:
                unfinished.append(call)
        return unfinished

    def _attempt(self, calls: list[Call]) -> None:
        missing = dict(enumerate(calls))
        try:
            if not self._number:
                self._open()
            timeout = millis(max(map(self._timeout, calls)))
            path = f"/v1/batch?session={self._number}&low={calls[0].id}&timeout={timeout}"
            with self.connection.post(path, b"".join(call.line() for call in calls)) as response:
                for line in map(json.loads, filter(bytes.strip, response)):
                    call = missing[line["index"]]
                    if "problem" in line:
                        self._fail(call, AttemptError.of_problem(line["problem"]))
                    else:
                        reply = Reply(line.get("reply", ""), line["status"], line.get("fields", {}))
                        call.future.set_result(reply)
                    del missing[line["index"]]
                if missing:
                    raise EOFError("the response is incomplete")
        except AttemptError as failure:
            for call in missing.values():
                self._fail(call, failure)

    def _open(self) -> None:
        try:
            with self.connection.post("/v1/sessions", b"") as response:
                opened = json.load(response)
                self._repeatable = self._declared.union(opened["deduplicated"])
                self._number, self._opened = opened["session"], time.monotonic()
        except AttemptError as failure:
            failure.uncertain = False
            raise

    def _timeout(self, call: Call) -> float:
        """A call that cannot be retried gets all its time in one attempt."""
        limit = _ATTEMPT_SECONDS if call.request in self._repeatable else TIMEOUT_SECONDS_MAX
        return min(limit, call.remaining())

    def _fail(self, call: Call, failure: AttemptError) -> None:
        call.fail(failure, call.request in self._repeatable)
