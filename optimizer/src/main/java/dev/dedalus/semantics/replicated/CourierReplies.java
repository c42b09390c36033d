package dev.dedalus.semantics.replicated;

import static dev.dedalus.value.Type.Basic.BOOL;
import static dev.dedalus.value.Type.Basic.BYTES;
import static dev.dedalus.value.Type.Basic.INT;
import static dev.dedalus.value.Type.Basic.STRING;

import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.value.Type;
import java.util.List;

/** Declares the replies of a leader to a courier, because an included file cannot. */
final class CourierReplies {
  private static final Type MAIL_STATUS = tuple(INT, INT, BOOL);

  private CourierReplies() {}

  static void declare(GeneratedRules out) {
    out.reply(
        RouterProtocol.STATUS,
        INT,
        INT,
        BOOL,
        INT,
        MAIL_STATUS,
        INT,
        tuple(INT, INT),
        tuple(INT, INT, INT, INT, BOOL),
        set(INT, BOOL, INT, INT, INT),
        set(INT, INT),
        set(INT, INT));
    out.reply(RouterProtocol.TIMER_DUE);
    out.reply(RouterProtocol.MAIL, INT, set(INT, INT, INT, BYTES, INT, STRING, INT));
    out.reply(RouterProtocol.RECEIPT, INT, BOOL, INT, INT);
    out.reply(
        RouterProtocol.PARKED_PAGE, INT, set(INT, INT, INT, INT), set(INT, INT, INT, INT, BOOL));
  }

  private static Type tuple(Type... elements) {
    return new Type.Tuple(List.of(elements));
  }

  private static Type set(Type... columns) {
    return new Type.SetOf(tuple(columns));
  }
}
