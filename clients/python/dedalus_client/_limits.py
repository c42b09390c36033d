"""The limits that docs/reference/clients.md states."""

# A wait and its retries end before a service forgets the answer, after 10 minutes.
TIMEOUT_SECONDS_MAX = 240
WAIT_SECONDS_MAX = 300

BATCH_CALLS_MAX = 512
BATCH_BYTES_MAX = 256 << 10
BATCHES_MAX = 32
WAITS_MAX = 1024
# Calls gather while this many batches are in flight and not yet slow.
YOUNG_BATCHES_MAX = 2
SLOW_SECONDS = 0.02

SUBMITTED_CALLS_MAX = 16_384
SUBMITTED_BYTES_MAX = 16 << 20
CALLBACK_THREADS_MAX = 32
HELPER_THREADS_MAX = 8

CONNECT_SECONDS = 5.0
# A router writes a blank line every five seconds.
SILENCE_SECONDS = 15.0
IDLE_SECONDS = 10.0

RELEASES_MAX = 4096
RELEASE_SECONDS = 1.0

HEAD_BYTES_MAX = 64 << 10
DOCUMENT_BYTES_MAX = 1 << 20
# A router limits a reply to 28 MiB of JSON.
LINE_BYTES_MAX = 32 << 20
