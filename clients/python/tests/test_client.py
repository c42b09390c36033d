import socket
import unittest

from dedalus_client import Client, NotSentError
from dedalus_client._call import Call


class ClientTest(unittest.TestCase):
    def setUp(self):
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        self.url = f"http://127.0.0.1:{silent.getsockname()[1]}"

    def test_closing_ends_every_call(self):
        with Client(self.url, timeout=240) as client:
            futures = [client.submit("put", wait=wait) for wait in [0] * 2000 + [300]]
        for future in futures:
            self.assertIsInstance(future.exception(60), NotSentError)
        self.assertRaises(NotSentError, client.call, "put")

    def test_the_queue_is_bounded(self):
        for text, calls in ("", 33_000), ("x" * (1 << 20), 50):
            with Client(self.url, timeout=1) as client, self.assertRaises(NotSentError):
                for _ in range(10 * calls):
                    client.submit("put", {"value": text})

    def test_a_call_is_retried_only_while_the_token_is_missing(self):
        errors = [FileNotFoundError(), FileNotFoundError(), PermissionError()]

        def token():
            raise errors.pop(0)

        with Client(self.url, token=token) as client:
            error = client.submit("put").exception(60)
        self.assertIsInstance(error, NotSentError)
        self.assertIsInstance(error.__cause__, PermissionError)

    def test_bytes_and_sets_have_their_json_form(self):
        call = Call("put", {"a": b"a", "b": {2**63 - 1}}, 0, 1)
        self.assertIn(b'{"a":"YQ==","b":[9223372036854775807]}', call.line())

    def test_retries_cannot_outlast_stored_answers(self):
        self.assertRaises(ValueError, Client, self.url, timeout=300)
