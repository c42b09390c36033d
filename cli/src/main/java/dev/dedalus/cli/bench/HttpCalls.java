package dev.dedalus.cli.bench;

import dev.dedalus.value.Row;
import java.nio.charset.StandardCharsets;

/** Sends each request as an HTTP call, so that each open request occupies a connection. */
record HttpCalls(HttpPool pool, HttpOutcomes outcomes) implements LoadConnection {
  @Override
  public void send(RequestKind kind, long id, Row fields) {
    pool.post(
        "/v1/requests/" + kind.form().name(),
        kind.newKey(),
        kind.json(fields).toString().getBytes(StandardCharsets.UTF_8),
        (status, body) -> outcomes.end(id, status, body));
  }

  @Override
  public void close() {
    pool.close();
  }
}
