package dev.dedalus.cli.overload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The outcome of an HTTP request.
 *
 * @param status 0 without a complete response
 */
record Response(int status, String body) {
  /** Returns the name of the reply, or else the status. */
  String outcome() {
    return status == 200 ? json().path("reply").asText() : Integer.toString(status);
  }

  JsonNode field(String name) {
    return json().path("fields").path(name);
  }

  /** Fails unless the {@link #outcome} is one of these. */
  Response require(String... outcomes) {
    assertTrue(
        List.of(outcomes).contains(outcome()),
        () -> "expected " + List.of(outcomes) + ", but got " + this);
    return this;
  }

  JsonNode json() {
    try {
      return Request.JSON.readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return status + " " + body.substring(0, Math.min(400, body.length()));
  }
}
