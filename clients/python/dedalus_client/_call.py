import base64
import json
import time
from collections.abc import Mapping
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any

from ._errors import AttemptError, NotSentError, ProblemError, UnknownOutcomeError


@dataclass(frozen=True)
class Reply:
    """The answer of the protocol. A request without replies gets an empty name and status 202."""

    name: str
    status: int
    fields: dict[str, Any]


def millis(seconds: float) -> str:
    return f"{max(1, int(seconds * 1000))}ms"


def _to_json(value: object) -> object:
    if isinstance(value, bytes | bytearray):
        return base64.b64encode(value).decode()
    if isinstance(value, set | frozenset):
        return list(value)
    if isinstance(value, Mapping):
        return dict(value)
    raise TypeError(f"a field cannot have the type {type(value).__name__}")


_ENCODER = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, default=_to_json)


class Call:
    """One request with all its attempts. One thread at a time uses it."""

    def __init__(
        self, request: str, fields: Mapping[str, Any] | None, wait: float, timeout: float
    ) -> None:
        self.request = request
        self.json = _ENCODER.encode({"request": request, "fields": fields}).encode()
        self.future: Future[Reply] = Future()
        self.id = 0
        self._wait = wait
        self._timeout = timeout
        self._began = time.monotonic(), time.time()
        self._uncertain = False
        self._cause: Exception = TimeoutError("the call timed out behind others")

    def remaining(self) -> float:
        # The monotonic clock stops while a host is suspended, but stored answers expire.
        elapsed = max(time.monotonic() - self._began[0], time.time() - self._began[1])
        return self._wait + self._timeout - elapsed

    def line(self) -> bytes:
        wait = f',"wait":"{millis(self.remaining() - self._timeout)}"' if self._wait else ""
        return self.json[:-1] + f'{wait},"id":{self.id}}}\n'.encode()

    def fail(self, failure: AttemptError, repeatable: bool) -> None:
        """End an attempt, and also the call unless a retry is safe and can help."""
        self._cause = failure.cause
        self._uncertain |= failure.uncertain
        if not failure.temporary or (self._uncertain and not repeatable):
            self.abandon()

    def abandon(self, cause: Exception | None = None) -> None:
        """End the call, by default with its last failure."""
        error = cause = cause or self._cause
        if self._uncertain:
            error = UnknownOutcomeError(f"{self.request} may have taken effect: {cause}")
        elif not isinstance(cause, ProblemError):
            error = NotSentError(f"{self.request} was not sent: {cause}")
        if error is not cause:
            error.__cause__ = cause
        self.future.set_exception(error)
