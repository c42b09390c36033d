package dev.dedalus.cli.bench;

import dev.dedalus.value.Row;

/** Carries the requests of a {@link BenchSession} to one router. Used by the loop's thread. */
sealed interface LoadConnection permits BenchConnection, HttpCalls, HttpBatches {
  /** Sends an open request of the session. */
  void send(RequestKind kind, long id, Row fields);

  void close();
}
