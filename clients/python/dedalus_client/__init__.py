"""A client for the protocols that Dedalus Operator runs, with a blocking and an asyncio interface.

Concurrent calls share HTTP batches, and a lone call leaves at once. A call is retried only if it
cannot take effect twice. Otherwise it raises UnknownOutcomeError.
"""

from ._async_client import AsyncClient
from ._call import Reply
from ._client import Client
from ._errors import DedalusError, NotSentError, ProblemError, UnknownOutcomeError
from ._options import ca_file, token_file

__all__ = [
    "AsyncClient",
    "Client",
    "DedalusError",
    "NotSentError",
    "ProblemError",
    "Reply",
    "UnknownOutcomeError",
    "ca_file",
    "token_file",
]
