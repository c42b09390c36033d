"""Encodes fields as the shortest JSON, and refuses the values that JSON would change."""

import base64
import json
from collections.abc import Mapping

# A router reads no deeper, and a value that contains itself ends here.
_DEPTH_MAX = 100
_EXACT_FLOAT_MAX = 2**53 - 1

_ENCODER = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, check_circular=False)


def encode(request: str, fields: Mapping[str, object] | None) -> bytes:
    """Return a line of a batch without its closing brace, or raise TypeError or ValueError."""
    text = _ENCODER.encode({"request": request, "fields": _plain(fields, "fields", 1)})
    try:
        return text[:-1].encode()
    except UnicodeEncodeError as error:
        error.add_note(f"A string in {request!a} is not Unicode text. Use a field of type bytes.")
        raise


def _plain(value: object, name: str, depth: int) -> object:
    if isinstance(value, (str, int)) or value is None:
        return value
    if depth > _DEPTH_MAX:
        raise ValueError(f"{name} is nested more than {_DEPTH_MAX} levels deep")
    if isinstance(value, (dict, Mapping)):
        record = {}
        for member, item in value.items():
            if not isinstance(member, str):
                raise TypeError(f"{name} has the key {member!r}, but keys must be strings")
            record[member] = _plain(item, member, depth + 1)
        return record
    if isinstance(value, (list, tuple, set, frozenset)):
        return [_plain(item, name, depth + 1) for item in value]
    if isinstance(value, (bytes, bytearray, memoryview)):
        return base64.b64encode(bytes(value)).decode()
    if isinstance(value, float):
        if not abs(value) <= _EXACT_FLOAT_MAX:
            raise ValueError(f"{name} is the float {value}, which is not exact; pass an int")
        return int(value) if value.is_integer() else value
    raise TypeError(f"{name} cannot have the type {type(value).__name__}")
