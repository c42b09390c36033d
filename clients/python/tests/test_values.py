import math
import unittest
from types import MappingProxyType

from dedalus_client import Reply
from dedalus_client._values import encode


class ValuesTest(unittest.TestCase):
    def test_values_have_their_shortest_form(self) -> None:
        for value, text in [
            ("<é\u2028😀", '"<é\u2028😀"'),
            (b"a", '"YQ=="'),
            (memoryview(b"abc")[::2], '"YWM="'),
            ({2**63 - 1}, "[9223372036854775807]"),
            (7.0, "7"),
            (MappingProxyType({"a": (True, None)}), '{"a":[true,null]}'),
        ]:
            line = encode("put", {"v": value}).decode()
            self.assertEqual(line, '{"request":"put","fields":{"v":' + text + "}")

    def test_a_value_that_would_change_is_refused(self) -> None:
        cycle: list[object] = []
        cycle.append(cycle)
        for value in ["\udcfc", "\ud83d\ude00", [2.0**62], math.nan, math.inf, cycle]:
            self.assertRaises(ValueError, encode, "put", {"v": value})
        for other in [{True: 1}, {None: 1}, object()]:
            self.assertRaises(TypeError, encode, "put", {"v": other})

    def test_a_reply_decodes_bytes(self) -> None:
        reply = Reply("found", 200, {"a": "AP8=", "rows": [{"b": ""}], "text": "not base64"})
        self.assertEqual(reply.get_bytes("a"), b"\0\xff")
        self.assertEqual(reply.get_bytes("rows", 0, "b"), b"")
        self.assertRaises(ValueError, reply.get_bytes, "text")
