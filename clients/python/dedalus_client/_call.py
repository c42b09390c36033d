import base64
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from . import _limits, _values
from ._errors import AttemptError, DedalusError, NotSentError, ProblemError, UnknownOutcomeError


@dataclass(frozen=True)
class Reply:
    """The answer of the protocol. A request without replies gets an empty name and status 202.

    `fields` is the reply's JSON, so it has bytes in base64, and tuples and sets as lists.
    """

    name: str
    status: int
    fields: dict[str, Any]

    def get_bytes(self, *path: str | int) -> bytes:
        """Decode a field of type bytes. Further names and indexes select a value inside a field."""
        value: Any = self.fields
        for step in path:
            value = value[step]
        return base64.b64decode(value, validate=True)


type Outcome = Reply | DedalusError


def millis(seconds: float) -> int:
    return max(1, int(seconds * 1000))


class Call:
    """One request with all its attempts. It ends once.

    One thread at a time uses it, but any thread can set `is_cancelled`.
    """

    id = 0
    is_cancelled = False
    outcome: Outcome | None = None
    on_end: Callable[[Call, Outcome], None] | None = None
    _in_flight = False
    _uncertain = False
    _cause: Exception | None = None

    def __init__(
        self, request: str, fields: Mapping[str, Any] | None, wait: float, timeout: float
    ) -> None:
        if not 0 <= wait <= _limits.WAIT_SECONDS_MAX:
            raise ValueError(f"the wait must be between 0 and {_limits.WAIT_SECONDS_MAX} seconds")
        self.request = request
        self.wait = wait
        self.deadline = time.monotonic() + wait + timeout
        self._wall_deadline = time.time() + wait + timeout
        self._timeout = timeout
        self.json = _values.encode(request, fields)

    def remaining(self) -> float:
        # The monotonic clock stops while a host is suspended, but stored answers expire.
        return min(self.deadline - time.monotonic(), self._wall_deadline - time.time())

    def is_open(self) -> bool:
        return self.outcome is None and not self.is_cancelled

    def begin(self) -> bytes:
        """Start an attempt, and return its line."""
        self._in_flight = True
        if self.wait:
            wait = millis(self.remaining() - self._timeout)
            return b'%s,"wait":"%dms","id":%d}\n' % (self.json, wait, self.id)
        return b'%s,"id":%d}\n' % (self.json, self.id)

    def end(self, outcome: Outcome) -> None:
        if self.outcome is None:
            self.outcome = outcome
            if self.on_end:
                self.on_end(self, outcome)

    def fail(self, failure: AttemptError, repeatable: bool) -> None:
        """End an attempt, and also the call unless a retry is safe and can help."""
        self._in_flight = False
        self._cause = failure.cause
        self._uncertain |= failure.uncertain
        if not failure.temporary or (self._uncertain and not repeatable):
            self.abandon()

    def abandon(self, cause: Exception | None = None) -> None:
        """End the call, by default with its last failure or as timed out."""
        cause = cause or self._cause or TimeoutError(f"timed out after {self._timeout:g} s")
        error: DedalusError
        if self._uncertain or self._in_flight:
            error = UnknownOutcomeError(f"{self.request} may have taken effect: {cause}")
        elif isinstance(cause, ProblemError):
            error = cause
        else:
            error = NotSentError(f"{self.request} was not sent: {cause}")
        if error is not cause:
            error.__cause__ = cause
        self.end(error)
