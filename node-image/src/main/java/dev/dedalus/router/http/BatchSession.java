package dev.dedalus.router.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.Value.ClientValue;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The {@code session} and the {@code low} of a batch or a release. */
record BatchSession(ClientValue number, long low) {
  /** A generated session starts with the bit 1. */
  private static final Pattern NUMBER = Pattern.compile("[89a-f][0-9a-f]{31}");

  private static final Pattern LOW = Pattern.compile("[1-9][0-9]{0,17}");

  static Optional<BatchSession> of(QueryStringDecoder uri) throws ProblemException {
    List<String> sessions = uri.parameters().get("session");
    if (sessions == null && !uri.parameters().containsKey("low")) {
      return Optional.empty();
    }
    return Optional.of(
        of(
            sessions == null ? "" : sessions.getFirst(),
            uri.parameters().getOrDefault("low", List.of("")).getFirst()));
  }

  static BatchSession of(String digits, JsonNode low) throws ProblemException {
    return of(digits, Long.toString(integerOrZero(low)));
  }

  private static BatchSession of(String digits, String low) throws ProblemException {
    if (!NUMBER.matcher(digits).matches()) {
      throw new ProblemException(
          Problem.parameter("session", "expected a session from POST /v1/sessions"));
    }
    if (!LOW.matcher(low).matches()) {
      throw new ProblemException(
          Problem.parameter(
              "low", "expected the session's lowest unanswered id, which is at least 1"));
    }
    ClientValue number =
        new ClientValue(
            HexFormat.fromHexDigitsToLong(digits, 0, 16),
            HexFormat.fromHexDigitsToLong(digits, 16, 32));
    return new BatchSession(number, Long.parseLong(low));
  }

  /** Returns the identity of the request with this member {@code id}. */
  HttpCall.Identity identify(JsonNode id) throws ProblemException {
    long value = integerOrZero(id);
    if (value < low) {
      throw new ProblemException(
          Problem.parameter(
              "id", "a request in a session needs an integer id of at least low, " + low));
    }
    return new HttpCall.Identity(number, value, low);
  }

  /** Zero is neither a valid id nor a valid low. */
  private static long integerOrZero(JsonNode json) {
    try {
      return JsonValues.integer(json);
    } catch (IllegalArgumentException _) {
      return 0;
    }
  }
}
