package dev.dedalus.query;

import java.io.IOException;

/** A query is invalid, or exceeds a limit. The message is meant for its author. */
public final class QueryException extends IOException {
  QueryException(String message) {
    super(message);
  }
}
