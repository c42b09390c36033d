"""Charges the orders of shop.yaml. Usage: python3 shop.py SHOP_BINDING PAYMENT_URL"""

import http.client
import json
import pathlib
import ssl
import sys
import time
import urllib.request
from typing import Any

binding, payments = pathlib.Path(sys.argv[1]), sys.argv[2]


def post(url: str, body: dict[str, Any], headers: dict[str, str], tls: ssl.SSLContext | None = None) -> Any:
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json", **headers})
    with urllib.request.urlopen(request, timeout=60, context=tls) as response:
        return json.load(response)


def ask_shop(request: str, body: dict[str, Any]) -> Any:
    """Reads the binding each time, because its token and its CAs are rotated."""
    token, authorities = binding / "token", binding / "ca.crt"
    headers = {"Authorization": f"Bearer {token.read_text()}"} if token.exists() else {}
    tls = ssl.create_default_context(cafile=authorities) if authorities.exists() else None
    return post(f"{(binding / 'uri').read_text()}/v1/requests/{request}", body, headers, tls)


while True:
    try:
        answer = ask_shop("next_charge?wait=30s", {})
        if answer["reply"] == "task":
            task = answer["fields"]
            # A task is repeated if its worker fails. With this key, the payment service charges it only once.
            key = {"Idempotency-Key": f"{task['show']}-{task['order']}"}
            paid = post(payments, {"card": task["card"], "cents": task["cents"]}, key)["paid"]
            ask_shop("charged", {"show": task["show"], "order": task["order"], "paid": paid})
    except (OSError, http.client.HTTPException) as error:
        print(f"retrying after: {error}", file=sys.stderr)
        time.sleep(1)
