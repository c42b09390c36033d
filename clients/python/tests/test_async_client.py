import asyncio

from dedalus_client import AsyncClient, NotSentError, UnknownOutcomeError

from . import test_contract
from .server import PATIENCE, dribble, echo, eventually
from .test_client import threads


class AsyncClientTest(test_contract.ServerTest):
    def test_tasks_share_a_batch_and_need_no_thread(self) -> None:
        eventually(lambda: not threads())
        server = self.serve(echo)

        async def main() -> None:
            asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
            async with AsyncClient(server.url) as client:
                replies = await asyncio.gather(*(client.call("put", {"n": n}) for n in range(100)))
                self.assertEqual([reply.fields["n"] for reply in replies], list(range(100)))
                self.assertEqual(threads(), 0)
            self.assertEqual(len(asyncio.all_tasks()), 1)

        asyncio.run(main())
        self.assertEqual(server.batches.qsize(), 1)

    def test_cancelling_and_closing_end_a_wait(self) -> None:
        server = self.serve(dribble)

        async def main() -> None:
            async with AsyncClient(server.url) as client:
                cancelled = asyncio.create_task(client.call("put", wait=300))
                await asyncio.to_thread(server.batches.get, timeout=PATIENCE)
                cancelled.cancel()
                await asyncio.to_thread(eventually, lambda: not server.open)
                closed = asyncio.create_task(client.call("put", wait=300))
                await asyncio.to_thread(server.batches.get, timeout=PATIENCE)
            with self.assertRaisesRegex(UnknownOutcomeError, "closed"):
                await closed
            with self.assertRaises(NotSentError):
                await client.call("put")

        asyncio.run(main())
        eventually(lambda: not server.open)

    def test_a_client_outlives_its_loop_but_is_not_shared(self) -> None:
        server = self.serve(echo)
        client = AsyncClient(server.url)
        self.assertEqual(asyncio.run(client.call("put")).name, "done")
        with asyncio.Runner() as runner:
            self.assertEqual(runner.run(client.call("put")).name, "done")
            with self.assertRaisesRegex(RuntimeError, "another event loop"):
                asyncio.run(client.call("put"))
        asyncio.run(client.aclose())
        eventually(lambda: not server.open)
