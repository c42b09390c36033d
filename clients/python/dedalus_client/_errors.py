from typing import Any

PROBLEM_PREFIX = "urn:dedalus:problem:"


class DedalusError(Exception):
    """A call has ended without a reply."""


class UnknownOutcomeError(DedalusError):
    """The call may have taken effect, or may still do so. Its last failure is the cause."""


class NotSentError(DedalusError):
    """The call has reached no router, and has had no effect."""


class ProblemError(DedalusError):
    """A router's problem document. A call that raises it has had no effect.

    `kind` is the stable name, such as "constraint", and `field` names an invalid field.
    """

    def __init__(self, document: dict[str, Any]) -> None:
        super().__init__(document)
        self.kind: str = document["type"].removeprefix(PROBLEM_PREFIX)
        self.status: int = document["status"]
        self.detail: str = document["detail"]
        self.field: str | None = document.get("field")

    def __str__(self) -> str:
        return f"{self.kind} ({self.status}): {self.detail}"


class AttemptError(Exception):
    """An attempt has failed. If `uncertain`, it may have taken effect."""

    def __init__(self, cause: Exception, *, uncertain: bool, temporary: bool) -> None:
        super().__init__(cause)
        self.cause = cause
        self.uncertain = uncertain
        self.temporary = temporary

    @classmethod
    def of_problem(cls, document: dict[str, Any]) -> AttemptError:
        problem = ProblemError(document)
        uncertain = problem.status >= 500 and problem.kind not in ("stopping", "quota")
        return cls(problem, uncertain=uncertain, temporary=problem.status in (429, 503, 504))


class ClosedError(ConnectionAbortedError):
    """The cause with which the calls of a closed client end."""

    def __init__(self, message: str = "the client is closed") -> None:
        super().__init__(message)
