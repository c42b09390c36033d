"""As much of HTTP/1.1 as a POST with a streamed response needs."""

import contextlib
import json
import re
from http.client import HTTPException

from . import _limits
from ._errors import PROBLEM_PREFIX, AttemptError
from ._options import Options
from ._runtime import Runtime
from ._stream import NoThreadError, Stream, evaluate

_REQUEST = (
    b"POST %s%s HTTP/1.1\r\nHost: %s\r\nContent-Type: application/x-ndjson\r\n"
    b"%sContent-Length: %d\r\n\r\n%s"
)
_STATUS = re.compile(rb"http/1\.([01]) (\d{3})")
_FRAMING = re.compile(rb"\r\n(content-length|transfer-encoding|connection):([^\r]*)")
_CHUNK_SIZE = re.compile(rb"([0-9a-fA-F]{1,15})[ \t]*(?:;.*)?")
_TOKEN = re.compile(r"[ -~]*")


class Connection:
    """Has one request at a time: `prepare`, `post`, and `read` until the body ends.

    The caller closes it after any exception.
    """

    def __init__(self, options: Options, runtime: Runtime) -> None:
        self._options = options
        self._runtime = runtime
        self._stream = Stream(options, runtime)
        self._authorization = b""
        self._buffer = b""
        self._status = 0
        # The unread bytes of the body or of its current chunk. None means "until the stream ends".
        self._unread: int | None = 0
        self._has_chunks = False
        self._is_reusable = False

    def is_open(self) -> bool:
        return self._stream.is_open()

    def is_complete(self) -> bool:
        """Return whether the response has been read to its end."""
        return self._unread == 0 and not self._has_chunks

    async def prepare(self) -> None:
        """Get the token and connect. If this fails, no request has left the process."""
        if self._options.token:
            try:
                token = (await evaluate(self._options.token, self._options, self._runtime)).strip()
                if not _TOKEN.fullmatch(token):
                    raise ValueError("the token must be one line of ASCII text")
            except Exception as error:
                # A local run has no token file while it restarts.
                temporary = isinstance(error, (FileNotFoundError, NoThreadError))
                raise AttemptError(error, uncertain=False, temporary=temporary) from error
            self._authorization = b"Authorization: Bearer %s\r\n" % token.encode()
        if self._is_reusable and not self._buffer and self._stream.is_usable():
            return
        self.close()
        try:
            await self._stream.connect()
        except Exception as error:
            # An invalid host name and an untrusted certificate are ValueErrors.
            temporary = isinstance(error, OSError) and not isinstance(error, ValueError)
            raise AttemptError(error, uncertain=False, temporary=temporary) from error

    async def post(self, path: bytes, body: bytes) -> None:
        """Send a request, and read the head of a successful response."""
        options = self._options
        request = (options.prefix, path, options.authority, self._authorization, len(body), body)
        try:
            await self._stream.send(_REQUEST % request)
        except ConnectionError:
            # A server can reject a request and close the connection before it has read the body.
            if await self._read_head() == 200:
                raise
            raise await self._rejection() from None
        if await self._read_head() != 200:
            raise await self._rejection()

    async def _read_head(self) -> int:
        while True:
            head = (await self._read_until(b"\r\n\r\n")).lower()
            if not (start := _STATUS.match(head)):
                raise HTTPException("the response is not HTTP/1.1; check the URL's scheme and port")
            self._status = int(start[2])
            if self._status >= 200:
                break
        headers = dict(_FRAMING.findall(head))
        self._has_chunks = b"chunked" in headers.get(b"transfer-encoding", b"")
        if self._has_chunks or self._status in (204, 304):
            self._unread = 0
        elif (length := headers.get(b"content-length")) is None:
            self._unread = None
        elif length.strip().isdigit():
            self._unread = int(length)
        else:
            raise HTTPException("the response has an invalid Content-Length")
        self._is_reusable = (
            start[1] == b"1"
            and self._unread is not None
            and b"close" not in headers.get(b"connection", b"")
        )
        return self._status

    async def read(self) -> bytes:
        """Return the next bytes of the body, or none at its end."""
        if self._unread == 0 and not (self._has_chunks and await self._start_chunk()):
            return b""
        data = self._buffer or await self._stream.receive()
        if self._unread is None:
            self._buffer = b""
            return data
        if not data:
            raise EOFError("the connection has closed during the response")
        data, self._buffer = data[: self._unread], data[self._unread :]
        self._unread -= len(data)
        return data

    async def read_document(self) -> bytes:
        document = bytearray()
        while data := await self.read():
            document += data
            if len(document) > _limits.DOCUMENT_BYTES_MAX:
                raise HTTPException("the response is too long")
        return bytes(document)

    async def _start_chunk(self) -> bool:
        """Read the size of a chunk. Return False after the last chunk and its trailers."""
        # An empty line is the end of the previous chunk.
        line = await self._read_until(b"\r\n") or await self._read_until(b"\r\n")
        if not (size := _CHUNK_SIZE.fullmatch(line)):
            raise HTTPException("the response has an invalid chunk")
        self._unread = int(size[1], 16)
        if self._unread == 0:
            while await self._read_until(b"\r\n"):
                pass
            self._has_chunks = False
        return self._has_chunks

    async def _read_until(self, separator: bytes) -> bytes:
        while (end := self._buffer.find(separator)) < 0:
            if len(self._buffer) > _limits.HEAD_BYTES_MAX:
                raise HTTPException("the head of the response is too long")
            if not (data := await self._stream.receive()):
                raise EOFError("the connection has closed before the end of the response")
            self._buffer += data
        found, self._buffer = self._buffer[:end], self._buffer[end + len(separator) :]
        return found

    async def _rejection(self) -> AttemptError:
        """Trust only a router's own problem. A proxy can answer 503 for a request that has run."""
        with contextlib.suppress(ValueError, LookupError, TypeError, HTTPException):
            document = json.loads(await self.read_document())
            if str(document["type"]).startswith(PROBLEM_PREFIX):
                return AttemptError.of_problem(document)
        return AttemptError(
            HTTPException(f"status {self._status} from a server that is no router"),
            uncertain=True,
            temporary=self._status >= 500 or self._status in (408, 429),
        )

    def close(self) -> None:
        self._stream.close()
        self._buffer = b""
        self._is_reusable = False
