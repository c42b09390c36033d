package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.WireInput;
import dev.dedalus.semantics.IntRange;
import java.util.Optional;

/** A field of a request whose value is outside the range that the program declares for it. */
public record RangeViolation(String field, long value, IntRange range) {
  /**
   * Finds the first such field.
   *
   * @param given the validated fields in the wire encoding, whose position does not change
   */
  public static Optional<RangeViolation> find(RequestType type, WireInput given) {
    if (type.ranges().isEmpty()) {
      return Optional.empty();
    }
    WireInput in = new WireInput(given.array(), given.position(), given.position() + given.left());
    int next = 0;
    for (RequestType.RangedField field : type.ranges()) {
      type.rows().fields().skip(in, next, field.position());
      next = field.position() + 1;
      long value = in.readLongLe();
      if (!field.range().contains(value)) {
        String name = type.form().fields().get(field.position()).name();
        return Optional.of(new RangeViolation(name, value, field.range()));
      }
    }
    return Optional.empty();
  }

  /** Returns the answer to the request, which has had no effect. */
  public Answer.Refused refusal() {
    return new Answer.Refused(
        RefusalReason.INVALID, field + " is " + value + ", but must be in the range " + range);
  }
}
