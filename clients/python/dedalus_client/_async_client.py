import asyncio
from collections.abc import Mapping
from typing import Any, Self

from ._call import Call, Outcome, Reply
from ._dispatcher import Dispatcher, SessionPool
from ._errors import ClosedError, NotSentError
from ._options import Configured


class AsyncClient(Configured):
    """Sends requests to one protocol. Share it between the tasks of one event loop."""

    def _set_up(self) -> None:
        self._sessions = SessionPool(self._options)
        self._dispatcher: Dispatcher | None = None
        self._is_closed = False

    async def call(
        self, request: str, fields: Mapping[str, Any] | None = None, *, wait: float = 0
    ) -> Reply:
        """Send a request and return its first reply, or raise a DedalusError.

        `wait` lets the service withhold a reply that means "not yet" for up to 300 seconds.
        The timeout starts after the wait. Cancelling the task ends the wait and the retries,
        but a request that was already sent may take effect.
        """
        call = Call(request, fields, wait, self._options.timeout)
        self._options.require_own_process()
        if self._is_closed:
            raise NotSentError("the client is closed")
        dispatcher = self._current_dispatcher()
        future: asyncio.Future[Outcome] = dispatcher.loop.create_future()

        def deliver(outcome: Outcome) -> None:
            if not future.done():
                future.set_result(outcome)

        dispatcher.add(call, deliver)
        try:
            outcome = await future
        except asyncio.CancelledError:
            dispatcher.abandon(call, ClosedError("it was cancelled"))
            raise
        if isinstance(outcome, Reply):
            return outcome
        raise outcome

    async def aclose(self) -> None:
        """End all calls, and release connections and answers. In a forked child, do nothing."""
        if not self._options.is_inherited():
            dispatcher = self._current_dispatcher()
            self._is_closed = True
            self._options.helpers.close()
            await dispatcher.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    def _current_dispatcher(self) -> Dispatcher:
        loop = asyncio.get_running_loop()
        if self._dispatcher is None or self._dispatcher.loop.is_closed():
            self._dispatcher = Dispatcher(loop, self._sessions)
        elif self._dispatcher.loop is not loop:
            raise RuntimeError("the client belongs to another event loop; create one for each loop")
        return self._dispatcher
