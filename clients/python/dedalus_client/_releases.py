"""Lets a service free the stored answers of sessions (docs/reference/batches.md#sessions)."""

import contextlib
import json

from . import _limits
from ._connection import Connection


class Releases:
    """The sessions that are still to be released, with their lows."""

    def __init__(self) -> None:
        self._lows: dict[str, int] = {}

    def add(self, session: str, low: int) -> None:
        if len(self._lows) < _limits.RELEASES_MAX:
            self._lows[session] = low

    def are_pending(self) -> bool:
        return bool(self._lows)

    async def send(self, connection: Connection) -> None:
        """Make one attempt, because an answer that is not released still expires."""
        lows, self._lows = self._lows, {}
        with contextlib.closing(connection), contextlib.suppress(Exception):
            if lows:
                await connection.prepare()
                await connection.post(b"/v1/release", json.dumps(lows).encode())
