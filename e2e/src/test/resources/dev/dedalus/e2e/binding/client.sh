# Prints the stored text until the file "stop" exists.
set -eu
while [ ! -e stop ]; do
  curl -sS --fail-with-body -H "@$1/header" --cacert "$1/ca.crt" \
    --json '{"name": "a", "text": ""}' "$(cat "$1/uri")/v1/requests/note"
  echo
  sleep 1
done
