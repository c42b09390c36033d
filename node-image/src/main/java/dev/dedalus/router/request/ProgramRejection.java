package dev.dedalus.router.request;

import dev.dedalus.client.RefusalReason;
import dev.dedalus.frame.WireText;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.IntValue;
import dev.dedalus.value.Value.StringValue;

/**
 * A row of the built-in {@link RejectReply}, translated for the client.
 *
 * @param id the id of the rejected request
 */
public record ProgramRejection(long id, Answer.Refused refusal) {
  /** The limit on the detail in UTF-8. With its code, the detail fits a {@link WireText}. */
  static final int DETAIL_BYTES_MAX = 1_000;

  /** Translates a row. An unknown kind promises nothing, so it counts as a failure. */
  public static ProgramRejection of(Row row) {
    RefusalReason reason =
        switch (RejectReply.Kind.of(text(row, RejectReply.KIND_COLUMN))
            .orElse(RejectReply.Kind.FAILED)) {
          case INVALID -> RefusalReason.INVALID;
          case CONSTRAINT -> RefusalReason.CONSTRAINT;
          case KEY_REUSED -> RefusalReason.KEY_REUSED;
          case ANSWER_BUDGET -> RefusalReason.QUOTA;
          case ANSWER_FREED -> RefusalReason.ANSWER_FREED;
          case FAILED -> RefusalReason.FAILED;
        };
    String detail = WireText.truncate(text(row, RejectReply.DETAIL_COLUMN), DETAIL_BYTES_MAX);
    return new ProgramRejection(
        ((IntValue) row.get(RejectReply.ID_COLUMN)).value(), new Answer.Refused(reason, detail));
  }

  private static String text(Row row, int column) {
    return ((StringValue) row.get(column)).value();
  }
}
