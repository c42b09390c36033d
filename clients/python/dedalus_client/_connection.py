import contextlib
import json
import selectors
import socket
import ssl
from collections.abc import Callable, Iterator
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from urllib.parse import SplitResult

from ._errors import PROBLEM_PREFIX, AttemptError

_CONNECT_SECONDS = 5
# A router writes a blank line every five seconds.
_SILENCE_SECONDS = 15
_PROBLEM_BYTES_MAX = 1 << 20


class Connection:
    """An HTTP connection that knows whether a failed call has left this process."""

    def __init__(
        self,
        url: SplitResult,
        tls: ssl.SSLContext | Callable[[], ssl.SSLContext] | None,
        token: Callable[[], str] | None,
    ) -> None:
        self._address = url.netloc
        self._tls = tls
        self._http = HTTPConnection(url.netloc, timeout=_CONNECT_SECONDS)
        self._prefix = url.path.rstrip("/")
        self._token = token
        self._socket: socket.socket | None = None
        self._interrupted = False

    @contextlib.contextmanager
    def post(self, path: str, body: bytes) -> Iterator[HTTPResponse]:
        """Yield a successful response. All failures, also of reading it, raise AttemptError."""
        headers = self._headers()
        self._connect()
        try:
            self._http.request("POST", self._prefix + path, body, headers)
            with self._http.getresponse() as response:
                if response.status != 200:
                    raise _rejection(response)
                yield response
        except Exception as error:
            self.close()
            if isinstance(error, AttemptError):
                raise
            raise AttemptError(error, uncertain=True, temporary=True) from error

    def _headers(self) -> dict[str, str]:
        headers = {"Content-Type": "application/x-ndjson"}
        if self._token:
            try:
                headers["Authorization"] = "Bearer " + self._token().strip()
            except Exception as error:
                # A local run has no token file while it restarts.
                is_missing = isinstance(error, FileNotFoundError)
                raise AttemptError(error, uncertain=False, temporary=is_missing) from error
        return headers

    def _connect(self) -> None:
        try:
            if self._http.sock is None or _is_closed(self._http.sock):
                self.close()
                if self._tls:
                    context = self._tls() if callable(self._tls) else self._tls
                    self._http = HTTPSConnection(
                        self._address, timeout=_CONNECT_SECONDS, context=context
                    )
                self._http.connect()
                self._socket = self._http.sock
                self._http.sock.settimeout(_SILENCE_SECONDS)
            if self._interrupted:
                raise ConnectionAbortedError("the client is closed")
        except (OSError, ValueError, HTTPException) as error:
            self.close()
            # An invalid host name and an untrusted certificate are ValueErrors.
            raise AttemptError(
                error, uncertain=False, temporary=not isinstance(error, ValueError)
            ) from error

    def interrupt(self) -> None:
        """Make the current and all later calls fail. Any thread can call this."""
        self._interrupted = True
        if self._socket:
            with contextlib.suppress(OSError):
                # The override of a TLS socket would let another thread continue in plaintext.
                socket.socket.shutdown(self._socket, socket.SHUT_RDWR)

    def close(self) -> None:
        self._http.close()


def _is_closed(idle: socket.socket) -> bool:
    with selectors.DefaultSelector() as selector:
        selector.register(idle, selectors.EVENT_READ)
        return bool(selector.select(0))


def _rejection(response: HTTPResponse) -> AttemptError:
    """Trust only a router's own problem. A proxy can answer 503 for a request that has run."""
    with contextlib.suppress(ValueError, LookupError, TypeError):
        document = json.loads(response.read(_PROBLEM_BYTES_MAX))
        if str(document["type"]).startswith(PROBLEM_PREFIX):
            return AttemptError.of_problem(document)
    return AttemptError(
        HTTPException(f"status {response.status} from a server that is no router"),
        uncertain=True,
        temporary=response.status >= 500 or response.status in (408, 429),
    )
