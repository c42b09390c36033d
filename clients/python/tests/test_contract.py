"""What `Client.call`, `Client.submit` and `AsyncClient.call` have in common."""

import asyncio
import socket
import ssl
import subprocess
import tempfile
import threading
import time
import unittest
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, cast

from dedalus_client import (
    AsyncClient,
    Client,
    NotSentError,
    Reply,
    UnknownOutcomeError,
    _limits,
    ca_file,
)

from .server import (
    CHUNKED,
    PATIENCE,
    Lines,
    Responder,
    Server,
    chunk,
    document,
    dribble,
    echo,
    eventually,
    replies,
    silence,
)


def flood(head: bytes, data: bytes) -> Responder:
    def respond(sock: socket.socket, _: Lines) -> None:
        sock.sendall(head)
        while True:
            sock.sendall(data)

    return respond


def say(data: bytes) -> Responder:
    return lambda sock, _: sock.sendall(data)


class ServerTest(unittest.TestCase):
    def serve(self, respond: Responder, tls: ssl.SSLContext | None = None) -> Server:
        server = Server(respond, tls)
        self.addCleanup(server.stop)
        return server

    def limit(self, name: str, value: float) -> None:
        self.addCleanup(setattr, _limits, name, getattr(_limits, name))
        setattr(_limits, name, value)


class CallTest(ServerTest):
    def connect(self, url: str, **options: Any) -> Callable[..., Reply]:
        return self.enterContext(Client(url, **options)).call

    def assert_times_out(self, error: type[Exception], url: str, **options: Any) -> None:
        call, began = self.connect(url, timeout=0.3, **options), time.monotonic()
        self.assertRaises(error, call, "put")
        self.assertLess(time.monotonic() - began, 4)

    def test_a_call_ends_by_its_deadline_whatever_the_server_does(self) -> None:
        def check(respond: Responder) -> None:
            server = self.serve(respond)
            call, began = self.connect(server.url, timeout=0.3), time.monotonic()
            # On a busy host, the deadline can pass before the batch leaves.
            self.assertRaises((UnknownOutcomeError, NotSentError), call, "put")
            self.assertLess(time.monotonic() - began, 4)
            eventually(lambda: not server.open)

        for respond in [
            silence,
            dribble,
            flood(CHUNKED, chunk(b"\n" * 4096)),
            flood(CHUNKED + b"0\r\n", b"trailer: x\r\n" * 512),
            flood(b"", b"HTTP/1.1 100 Continue\r\n\r\n" * 512),
            say(document(b'{"index":7}\n')),
            say(document(b"[]\n")),
            say(b"SSH-2.0\r\n\r\n"),
            say(CHUNKED + b"-1\r\n"),
        ]:
            check(respond)

    def test_a_call_ends_by_its_deadline_while_a_function_blocks(self) -> None:
        server, released = self.serve(echo), threading.Event()
        self.addCleanup(released.set)
        self.assert_times_out(NotSentError, server.url, token=released.wait)
        self.assert_times_out(NotSentError, server.url.replace("http", "https"), tls=released.wait)
        self.addCleanup(setattr, socket, "getaddrinfo", resolve := socket.getaddrinfo)

        def resolve_slowly(host: str, port: int, type: int, flags: int = 0) -> Any:
            if not flags:
                released.wait()
            return resolve(host, port, type=type, flags=socket.AI_NUMERICHOST)

        socket.getaddrinfo = cast(Any, resolve_slowly)
        self.assert_times_out(NotSentError, "http://slow.invalid")
        self.assertTrue(server.batches.empty())

    def test_responses_have_limits(self) -> None:
        for respond, message in [
            (flood(CHUNKED, chunk(b"x" * 65536)), "a line of the response is too long"),
            (flood(b"HTTP/1.1 200 OK\r\n", b"a: b\r\n" * 512), "the head of the response"),
            (flood(b"HTTP/1.1 502 Bad\r\n\r\n", b"x" * 65536), "status 502"),
        ]:
            call = self.connect(self.serve(respond).url, timeout=240)
            self.assertRaisesRegex(UnknownOutcomeError, message, call, "unrepeatable")
        self.limit("SILENCE_SECONDS", 2)
        call = self.connect(self.serve(silence).url, timeout=240)
        self.assertRaisesRegex(UnknownOutcomeError, "the router is silent", call, "unrepeatable")

    def test_every_framing_is_read_in_any_pieces(self) -> None:
        body = b"\n" + replies([{"fields": {"v": "é"}}])
        chunks = b"3;x=y\r\n%s\r\n%s0\r\nA: b\r\n\r\n" % (body[:3], chunk(body[3:]))

        def respond(response: bytes, size: int, sock: socket.socket, _: Lines) -> None:
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for start in range(0, len(response), size):
                sock.sendall(response[start : start + size])
                time.sleep(0.0002)

        for response in document(body), b"HTTP/1.1 103 Early Hints\r\n\r\n" + CHUNKED + chunks:
            for size in 1, 7, 1000:
                call = self.connect(self.serve(partial(respond, response, size)).url)
                for _ in range(2):
                    self.assertEqual(call("unrepeatable"), Reply("done", 200, {"v": "é"}))

    def test_a_connection_is_reused_unless_the_response_forbids_it(self) -> None:
        body = replies([{"fields": {}}])
        for response, connections in [
            (CHUNKED + chunk(body) + chunk(b""), 1),
            (document(body).replace(b"OK\r\n", b"OK\r\nCONNECTION: Close\r\n"), 3),
        ]:
            server = self.serve(say(response))
            call = self.connect(server.url)
            for _ in range(3):
                call("unrepeatable")
            self.assertEqual(server.connections, connections)

    def test_a_response_without_a_length_ends_with_its_connection(self) -> None:
        def respond(sock: socket.socket, lines: Lines) -> None:
            sock.sendall(b"HTTP/1.0 200 OK\r\n\r\n" + replies(lines))
            sock.shutdown(socket.SHUT_RDWR)

        call = self.connect(self.serve(respond).url)
        self.assertEqual([call("unrepeatable").name for _ in range(2)], ["done"] * 2)

    def test_calls_share_a_connection_until_the_server_closes_it(self) -> None:
        server = self.serve(echo)
        call = self.connect(server.url)
        for _ in range(20):
            call("unrepeatable")
        self.assertEqual(server.connections, 1)
        next(iter(server.open)).shutdown(socket.SHUT_RDWR)
        eventually(lambda: not server.open)
        self.assertEqual(call("unrepeatable").name, "done")

    def test_a_call_is_retried_only_while_the_token_is_missing(self) -> None:
        errors = [FileNotFoundError(), FileNotFoundError(), PermissionError()]

        def token() -> str:
            raise errors.pop(0)

        with self.assertRaises(NotSentError) as raised:
            self.connect(self.serve(echo).url, token=token)("put")
        self.assertIsInstance(raised.exception.__cause__, PermissionError)

    def test_any_failure_of_the_token_ends_the_call(self) -> None:
        def fail(error: type[BaseException]) -> str:
            raise error

        url = self.serve(echo).url
        tokens: list[Callable[[], object]] = [lambda: "secret\r\nA: b", lambda: None]
        tokens += [partial(fail, e) for e in (SystemExit, StopIteration, asyncio.CancelledError)]
        for token in tokens:
            with self.assertRaises(NotSentError) as raised:
                self.connect(url, token=token, timeout=240)("put")
            self.assertNotIn("secret", str(raised.exception))

    def test_each_connection_trusts_the_current_cas_and_its_host(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in "own", "other":
            command = (
                f"openssl req -x509 -newkey ed25519 -nodes -subj /CN={name} -keyout {name}.key"
                f" -out {name}.crt -addext subjectAltName=IP:127.0.0.1"
                " -addext keyUsage=digitalSignature,keyCertSign"
            )
            subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "own.crt", folder / "own.key")
        url, trusted = self.serve(echo, tls).url, folder / "ca.crt"
        call = self.connect(url, tls=ca_file(trusted))

        (folder / "other.crt").copy(trusted)
        self.assertRaisesRegex(NotSentError, "CERTIFICATE_VERIFY_FAILED", call, "put")
        (folder / "own.crt").copy(trusted)
        fields = {"v": "x" * 900_000}
        self.assertEqual([call("put", fields).fields for _ in range(2)], [fields] * 2)
        call = self.connect(url.replace("127.0.0.1", "localhost"), tls=ca_file(trusted))
        self.assertRaisesRegex(NotSentError, "mismatch", call, "put")


class ReleaseTest(ServerTest):
    def test_a_session_is_released_when_it_is_idle_and_when_the_client_closes(self) -> None:
        self.limit("IDLE_SECONDS", 0.05)
        server, session = self.serve(echo), "8" + "0" * 31
        with Client(server.url) as client:
            client.submit("put").result()
            self.assertEqual({session: 2}, server.releases.get(timeout=PATIENCE))
            client.call("put")
            client.call("put")
        self.assertEqual({session: 3}, server.releases.get(timeout=PATIENCE))


class SubmitTest(CallTest):
    def connect(self, url: str, **options: Any) -> Callable[..., Reply]:
        client = self.enterContext(Client(url, **options))
        return lambda *call: client.submit(*call).result(PATIENCE)


class AsyncTest(CallTest):
    def connect(self, url: str, **options: Any) -> Callable[..., Reply]:
        client, loop = AsyncClient(url, **options), asyncio.new_event_loop()
        thread = threading.Thread(target=loop.run_forever)
        thread.start()

        def close() -> None:
            asyncio.run_coroutine_threadsafe(client.aclose(), loop).result(PATIENCE)
            loop.call_soon_threadsafe(loop.stop)
            thread.join()
            loop.close()

        self.addCleanup(close)
        return lambda *call: asyncio.run_coroutine_threadsafe(client.call(*call), loop).result(
            PATIENCE
        )
