import os
import re
import ssl
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Self
from urllib.parse import quote, urlsplit

from . import _limits
from ._errors import NotSentError
from ._workers import Workers

type Tls = ssl.SSLContext | Callable[[], ssl.SSLContext]


@dataclass(frozen=True)
class FileReader[T]:
    """Reads a local file. Unlike a user's function, it needs no helper thread."""

    path: Path
    read: Callable[[Path], T]

    def __call__(self) -> T:
        return self.read(self.path)


def token_file(path: str | os.PathLike[str]) -> Callable[[], str]:
    """Read the token from a file for each batch, because Kubernetes rotates it."""
    return FileReader(Path(path), Path.read_text)


def ca_file(path: str | os.PathLike[str]) -> Callable[[], ssl.SSLContext]:
    """Read the trusted CAs from a PEM file for each connection, because they are rotated."""
    return FileReader(Path(path), lambda file: ssl.create_default_context(cafile=file))


class Options:
    """The validated settings of a client, which its sessions share."""

    def __init__(
        self,
        url: str,
        timeout: float,
        tls: Tls | None,
        token: Callable[[], str] | None,
        repeatable: Iterable[str],
    ) -> None:
        address = urlsplit(url)
        is_valid = address.scheme in ("http", "https") and not re.search(r"[\0- @]", address.netloc)
        if not is_valid or not address.hostname:
            raise ValueError(f"expected a URL such as http://HOST:8080, not {url!r}")
        if address.scheme == "https":
            tls = tls or ssl.create_default_context()
        elif tls:
            raise ValueError(f"TLS needs an https URL, not {url!r}")
        if not 0 < timeout <= _limits.TIMEOUT_SECONDS_MAX:
            raise ValueError(
                f"the timeout must be between 0 and {_limits.TIMEOUT_SECONDS_MAX} seconds"
            )
        self.host = address.hostname
        self.port = address.port if address.port is not None else 443 if tls else 80
        self.authority = address.netloc.encode("ascii" if address.netloc.isascii() else "idna")
        self.prefix = quote(address.path.rstrip("/"), safe="/%:@!$&'()*+,;=").encode()
        self.timeout = timeout
        self.tls = tls
        self.token = token
        self.repeatable = frozenset(repeatable)
        self.helpers = Workers("dedalus-helper", _limits.HELPER_THREADS_MAX)
        self._process = os.getpid()

    def is_inherited(self) -> bool:
        """Return whether this process is a forked child of the one that created the client."""
        return os.getpid() != self._process

    def require_own_process(self) -> None:
        if self.is_inherited():
            raise NotSentError("the client belongs to another process; create one after the fork")


class Configured:
    """The constructors of both clients."""

    def __init__(
        self,
        url: str,
        *,
        timeout: float = 30,
        tls: Tls | None = None,
        token: Callable[[], str] | None = None,
        repeatable: Iterable[str] = (),
    ) -> None:
        """Create a client. The first call connects.

        Args:
            url: Such as http://store.shop.svc:8080.
            timeout: The seconds within which a call ends, with all its retries. At most 240.
            tls: The trusted CAs and the client's certificate for an https URL, or a function
                that returns them for each connection, such as `ca_file(path)`.
            token: Returns the bearer token for each batch, such as `token_file(path)`.
            repeatable: Requests that are safe to retry with the same session and id.
                The requests of a service need no entry.
        """
        self._options = Options(url, timeout, tls, token, repeatable)
        self._set_up()

    def _set_up(self) -> None:
        """Create the state of a subclass."""

    @classmethod
    def from_binding(
        cls,
        directory: str | os.PathLike[str],
        *,
        timeout: float = 30,
        repeatable: Iterable[str] = (),
    ) -> Self:
        """Create a client for the protocol whose binding is in a directory.

        It reads the token again for each batch, and the CAs for each connection.
        """
        url = Path(directory, "uri").read_text().strip()
        token, authorities = Path(directory, "token"), Path(directory, "ca.crt")
        has_authorities = url.startswith("https:") and authorities.exists()
        return cls(
            url,
            timeout=timeout,
            tls=ca_file(authorities) if has_authorities else None,
            token=token_file(token) if token.exists() else None,
            repeatable=repeatable,
        )
