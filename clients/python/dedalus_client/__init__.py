"""A client for the protocols that Dedalus Operator runs.

Concurrent calls share HTTP batches, and a lone call leaves at once. A call is retried only if it
cannot take effect twice. Otherwise it raises UnknownOutcomeError.
"""

from ._call import Reply
from ._client import Client, token_file
from ._errors import DedalusError, NotSentError, ProblemError, UnknownOutcomeError

__all__ = [
    "Client",
    "DedalusError",
    "NotSentError",
    "ProblemError",
    "Reply",
    "UnknownOutcomeError",
    "token_file",
]
