"""Lets the tests of all clients use this one: driver.py URL TIMEOUT_SECONDS [CA TOKEN]

Each line of the input is a call, and runs concurrently. Its outcome is a line of the output.
"""

import json
import os
import ssl
import sys
from functools import partial

from dedalus_client import Client, NotSentError, ProblemError, UnknownOutcomeError, token_file


def report(number, future):
    try:
        reply = future.result()
        outcome = f"{reply.name} {reply.fields.get('n', 0)}"
    except UnknownOutcomeError:
        outcome = "unknown"
    except ProblemError as problem:
        outcome = problem.kind
    except NotSentError:
        outcome = "not sent"
    os.write(sys.stdout.fileno(), f"{number} {outcome}\n".encode())


url, timeout, *files = sys.argv[1:]
tls = ssl.create_default_context(cafile=files[0]) if files else None
token = token_file(files[1]) if files else None
with Client(url, timeout=float(timeout), tls=tls, token=token) as client:
    for call in map(json.loads, sys.stdin):
        future = client.submit(call["request"], call["fields"], wait=call["wait"])
        future.add_done_callback(partial(report, call["number"]))
