"""The threads, futures and limits of the blocking client."""

import asyncio
import concurrent.futures
import contextlib
import os
import signal
import socket
import tempfile
import threading
import warnings
from collections.abc import Iterator
from concurrent.futures import Future
from pathlib import Path

from dedalus_client import (
    Client,
    DedalusError,
    NotSentError,
    Reply,
    UnknownOutcomeError,
    _limits,
    token_file,
)

from . import test_contract
from .server import (
    CHUNKED,
    PATIENCE,
    Lines,
    Server,
    chunk,
    dribble,
    echo,
    eventually,
    replies,
    silence,
)


def threads(name: str = "dedalus") -> int:
    return sum(thread.name.startswith(name) for thread in threading.enumerate())


@contextlib.contextmanager
def no_new_threads() -> Iterator[None]:
    # The system cannot map such a stack.
    threading.stack_size(1 << 47)
    try:
        yield
    finally:
        threading.stack_size(0)


class ClientTest(test_contract.ServerTest):
    def setUp(self) -> None:
        eventually(lambda: not threads())

    def serve_when_set(self) -> tuple[Server, threading.Event]:
        released = threading.Event()
        self.addCleanup(released.set)

        def respond(sock: socket.socket, lines: Lines) -> None:
            released.wait()
            echo(sock, lines)

        return self.serve(respond), released

    def test_a_lone_call_starts_no_thread(self) -> None:
        token = Path(self.enterContext(tempfile.TemporaryDirectory()), "token")
        token.write_text("token\n")
        with Client(self.serve(echo).url, token=token_file(token)) as client:
            client.call("put")
            client.call("put", wait=1)
            self.assertEqual(threads(), 0)

    def test_an_idle_client_has_no_thread_and_no_connection(self) -> None:
        self.limit("IDLE_SECONDS", 0.1)
        server = self.serve(echo)
        with Client(server.url, token=lambda: "token") as client:
            for _ in range(2):
                futures = [client.submit("put", wait=wait) for wait in [0] * 2000 + [1] * 5]
                for future in futures:
                    future.add_done_callback(lambda _: None)
                self.assertEqual({future.result().name for future in futures}, {"done"})
                eventually(lambda: not threads() and not server.open)

    def test_closing_ends_every_call(self) -> None:
        server = self.serve(silence)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            with Client(server.url, timeout=240) as client:
                futures = [pool.submit(client.call, "put")]
                server.batches.get(timeout=PATIENCE)
                futures += [client.submit("put", wait=wait) for wait in [0] * 2000 + [300]]
            self.assertIsInstance(futures[0].exception(10), UnknownOutcomeError)
        for future in futures:
            self.assertIsInstance(future.exception(10), DedalusError)
        self.assertRaises(NotSentError, client.call, "put")
        self.assertRaises(NotSentError, client.submit, "put")
        eventually(lambda: not threads() and not server.open)

    def test_batches_and_connections_are_bounded(self) -> None:
        self.limit("WAITS_MAX", 3)
        server, released = self.serve_when_set()
        with Client(server.url, timeout=240) as client:
            large = {"v": "x" * 100_000}
            futures = [client.submit("put", large) for _ in range(80)]
            futures += [client.submit("put", wait=wait) for wait in [0] * 2000 + [300] * 5]
            eventually(lambda: server.batches.qsize() >= _limits.BATCHES_MAX + 3)
            concurrent.futures.wait(futures, 10 * _limits.SLOW_SECONDS)
            self.assertEqual(server.connections, _limits.BATCHES_MAX + 3)
            released.set()
            self.assertEqual({future.result().name for future in futures}, {"done"})
        batches = server.batches.queue
        self.assertEqual(max(map(len, batches)), _limits.BATCH_CALLS_MAX)
        self.assertEqual(max(sum(bool(line["fields"]) for line in b) for b in batches), 2)

    def test_submit_blocks_at_its_limits(self) -> None:
        for text, calls in ("", _limits.SUBMITTED_CALLS_MAX), ("x" * (1 << 20), 16):
            with Client(self.serve(dribble).url, timeout=240) as client:
                futures = [client.submit("put", {"v": text}) for _ in range(calls)]
                with concurrent.futures.ThreadPoolExecutor() as pool:
                    further = pool.submit(client.submit, "put")
                    self.assertRaises(TimeoutError, further.result, 0.5)
                    futures[-1].cancel()
                    further.result(PATIENCE)

    def test_blocked_callbacks_delay_no_call_and_are_bounded(self) -> None:
        self.limit("SUBMITTED_CALLS_MAX", 100)
        server, answering = self.serve_when_set()
        released = threading.Event()
        called: list[bool] = []
        self.addCleanup(released.set)

        async def wrapped() -> Reply:
            future = asyncio.wrap_future(client.submit("put"))
            answering.set()
            return await asyncio.wait_for(future, PATIENCE)

        def block(futures: int) -> None:
            answering.clear()
            for _ in range(futures):
                client.submit("put").add_done_callback(lambda _: called.append(released.wait()))
            answering.set()

        with Client(server.url, timeout=3) as client:
            block(99)
            eventually(lambda: threads("dedalus-callback") >= _limits.CALLBACK_THREADS_MAX)
            answering.clear()
            self.assertEqual(asyncio.run(wrapped()).name, "done")
            block(1)
            self.assertRaisesRegex(NotSentError, "callbacks", client.submit, "put")
            self.assertEqual(client.call("put").name, "done")
            self.assertEqual(threads("dedalus-callback"), _limits.CALLBACK_THREADS_MAX)
            released.set()
            eventually(lambda: len(called) == 100)

    def test_callbacks_can_make_calls_at_the_limit(self) -> None:
        self.limit("SUBMITTED_CALLS_MAX", 100)
        followed = []

        def follow_up(_: Future[Reply]) -> None:
            followed.append((client.call("put").name, client.submit("put").result().name))

        with Client(self.serve(echo).url, timeout=240) as client:
            for _ in range(500):
                client.submit("put").add_done_callback(follow_up)
            eventually(lambda: len(followed) == 500)
        self.assertEqual(set(followed), {("done", "done")})

    def test_helper_threads_are_bounded(self) -> None:
        released = threading.Event()
        self.addCleanup(released.set)
        with Client(self.serve(echo).url, timeout=1, token=lambda: str(released.wait())) as client:
            for future in [client.submit("put", wait=0.01) for _ in range(20)]:
                self.assertIsInstance(future.exception(PATIENCE), NotSentError)
            self.assertEqual(threads("dedalus-helper"), _limits.HELPER_THREADS_MAX)
            eventually(lambda: not client._options.helpers._jobs)

    def test_calls_work_again_after_the_system_has_refused_threads(self) -> None:
        server, released = self.serve_when_set()
        called = threading.Event()
        with Client(server.url) as client:
            with no_new_threads():
                self.assertRaisesRegex(NotSentError, "thread", client.submit, "put")
            future = client.submit("put")
            future.add_done_callback(lambda _: called.set())
            server.batches.get(timeout=PATIENCE)
            with no_new_threads():
                released.set()
                self.assertEqual(future.result(PATIENCE).name, "done")
                self.assertFalse(called.wait(0.1))
            self.assertTrue(called.wait(PATIENCE))
        with Client(server.url, timeout=0.3, token=lambda: "token") as client, no_new_threads():
            self.assertRaisesRegex(NotSentError, "thread", client.call, "put")

    def test_cancelling_closes_the_connection_and_notifies_everyone(self) -> None:
        server, called = self.serve(dribble), threading.Event()
        with Client(server.url, timeout=240) as client:
            future = client.submit("put", wait=300)
            future.add_done_callback(lambda _: called.set())
            server.batches.get(timeout=PATIENCE)
            self.assertTrue(future.cancel() and future.cancel())
            self.assertTrue(called.is_set())
            self.assertEqual(concurrent.futures.wait([future], 0).done, {future})
            eventually(lambda: not server.open)
        self.assertTrue(server.batches.empty())

    def test_a_batch_continues_without_its_cancelled_calls(self) -> None:
        released = threading.Event()

        def answer_first(sock: socket.socket, lines: Lines) -> None:
            sock.sendall(CHUNKED + chunk(replies(lines[:1])))
            sock.recv(1)

        server = self.serve(answer_first)
        with Client(server.url, timeout=240, token=lambda: str(released.wait())) as client:
            futures = [client.submit("put", {"n": n}) for n in range(50)]
            for future in futures[:-1]:
                future.cancel()
            released.set()
            self.assertEqual(futures[-1].result(PATIENCE).fields, {"n": 49})
        self.assertEqual([len(batch) for batch in server.batches.queue], [1])

    def test_an_interrupt_cancels_a_call(self) -> None:
        main = threading.get_ident()

        def interrupt(sock: socket.socket, lines: Lines) -> None:
            signal.pthread_kill(main, signal.SIGUSR1)
            dribble(sock, lines)

        previous = signal.signal(signal.SIGUSR1, signal.default_int_handler)
        self.addCleanup(signal.signal, signal.SIGUSR1, previous)
        server = self.serve(interrupt)
        with Client(server.url) as client:
            self.assertRaises(KeyboardInterrupt, client.call, "put", wait=300)
            eventually(lambda: not server.open)
            server.respond = echo
            self.assertEqual(client.call("put").name, "done")

    def test_a_forked_child_leaves_its_parent_alone(self) -> None:
        server, released = self.serve_when_set()
        with Client(server.url, timeout=240) as client, warnings.catch_warnings(action="ignore"):
            future = client.submit("unrepeatable")
            server.batches.get(timeout=PATIENCE)
            if (child := os.fork()) == 0:
                try:
                    self.assertRaises(NotSentError, client.call, "put")
                    self.assertRaises(UnknownOutcomeError, future.result, 1)
                    self.assertFalse(future.cancel())
                    client.close()
                    os._exit(0)
                finally:
                    os._exit(1)
            self.assertEqual(os.waitpid(child, 0)[1], 0)
            released.set()
            self.assertEqual(future.result(PATIENCE).name, "done")

    def test_a_forked_child_does_not_keep_a_cancelled_wait_open(self) -> None:
        server = self.serve(silence)
        with Client(server.url) as client, warnings.catch_warnings(action="ignore"):
            future = client.submit("put", wait=300)
            server.batches.get(timeout=PATIENCE)
            if (child := os.fork()) == 0:
                signal.pause()
                os._exit(0)
            self.addCleanup(os.waitpid, child, 0)
            self.addCleanup(os.kill, child, signal.SIGKILL)
            future.cancel()
            eventually(lambda: not server.open)

    def test_invalid_settings_are_refused(self) -> None:
        for url in "store:8080", "http://", "http://a b", "http://a:port":
            self.assertRaises(ValueError, Client, url)
        # Retries must not outlast the stored answers.
        self.assertRaises(ValueError, Client, "http://127.0.0.1:0", timeout=300)
        self.assertRaises(ValueError, Client("http://127.0.0.1:0").call, "put", wait=301)
