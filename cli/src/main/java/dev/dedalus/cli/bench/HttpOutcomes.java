package dev.dedalus.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.client.Catalogue;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.ReplyForm;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.value.Row;
import java.util.Arrays;
import java.util.Map;

/** Reports the JSON documents that end requests to their session. */
record HttpOutcomes(Catalogue catalogue, Map<String, FieldDetails> details, BenchSession session) {
  private static final String PROBLEM = "urn:dedalus:problem:";

  /** Ends a request with a reply, or with a problem document. */
  void end(long id, int status, JsonNode document) {
    int number = catalogue.replyNumber(document.path("reply").asText());
    if (number < 0) {
      String detail = document.path("detail").asText("HTTP status " + status);
      session.refused(id, reason(document.path("type").asText()), detail);
      return;
    }
    ReplyForm reply = catalogue.replies().get(number);
    try {
      session.replied(id, reply, row(reply, document.path("fields")));
    } catch (IllegalArgumentException malformed) {
      session.refused(id, RefusalReason.FAILED, reply.name() + ": " + malformed.getMessage());
    }
  }

  private Row row(ReplyForm reply, JsonNode fields) {
    FieldDetails types = details.getOrDefault(reply.name(), FieldDetails.NONE);
    return Row.of(
        reply.columns().stream()
            .map(column ->
                JsonValues.read(fields.path(column.name()), types.type(column), JsonValues::read))
            .toList());
  }

  /** A response without a problem of ours comes from a proxy. */
  private static RefusalReason reason(String type) {
    return Arrays.stream(RefusalReason.values())
        .filter(reason -> type.equals(PROBLEM + reason.code()))
        .findFirst()
        .orElse(type.startsWith(PROBLEM) ? RefusalReason.INVALID : RefusalReason.UNREACHABLE);
  }
}
