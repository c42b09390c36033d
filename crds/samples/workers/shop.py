"""Charges the orders of shop.yaml. Usage: python3 shop.py SHOP_URL PAYMENT_URL"""

import http.client
import json
import sys
import time
import urllib.request
from typing import Any


def post(url: str, body: dict[str, Any], headers: dict[str, str]) -> Any:
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json", **headers})
    with urllib.request.urlopen(request, timeout=60) as response:
        return json.load(response)


shop, payments = sys.argv[1:]
while True:
    try:
        answer = post(f"{shop}/v1/requests/next_charge?wait=30s", {}, {})
        if answer["reply"] == "task":
            task = answer["fields"]
            # A task is repeated if its worker fails. With this key, the payment service charges it only once.
            key = {"Idempotency-Key": f"{task['show']}-{task['order']}"}
            paid = post(payments, {"card": task["card"], "cents": task["cents"]}, key)["paid"]
            post(f"{shop}/v1/requests/charged", {"show": task["show"], "order": task["order"], "paid": paid}, {})
    except (OSError, http.client.HTTPException) as error:
        print(f"retrying after: {error}", file=sys.stderr)
        time.sleep(1)
