# Prints the stored text until the file "stop" exists.
set -eu
while [ ! -e stop ]; do
  curl -sS --fail-with-body -H @/binding/header --cacert /binding/ca.crt \
    --json '{"name": "a", "text": ""}' "$(cat /binding/uri)/v1/requests/note"
  echo
  sleep 1
done
