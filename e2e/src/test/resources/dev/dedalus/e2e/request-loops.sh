#!/usr/bin/env bash
# Loops that send puts one after the other, each on a connection of its own, until ended. One line for
# each request: the status (000 if none came), how many bytes of the request were sent, curl's exit status, and how
# many seconds it took.
# Usage: request-loops.sh [https://]ADDRESS:PORT [FIELDS [SECONDS [LOOPS [CURL OPTIONS]]]]
# FIELDS are those of a put, with LOOP and VERSION in them; SECONDS is how long an answer may take; there are
# eight loops if nothing else is said.
set -u
fields=${2:-'{"item": "LOOP", "version": VERSION, "content": "aGVsbG8="}'}
for loop in $(seq "${4:-8}"); do
  for ((version = 1; ; version++)); do
    curl --silent --output /dev/null --max-time $((${3:-10} + 5)) --write-out '%{http_code} %{size_request} %{exitcode} %{time_total}\n' \
      -H 'Content-Type: application/json' "${@:5}" \
      -d "$(sed "s/LOOP/$loop/; s/VERSION/$version/" <<< "$fields")" \
      "$1/v1/requests/put?timeout=${3:-10}s"
  done &
done
wait
