"""Prints the stored text until the file "stop" exists."""

import os
import sys
import time

from dedalus_client import Client

with Client.from_binding(sys.argv[1]) as client:
    while not os.path.exists("stop"):
        print(client.call("note", {"name": "a", "text": ""}).fields["text"], flush=True)
        time.sleep(1)
