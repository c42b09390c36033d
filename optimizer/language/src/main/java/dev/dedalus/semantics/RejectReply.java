package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The built-in error reply, {@code client::reject@c(id, kind, detail)}. The checker adds it as an
 * ordinary reply relation to a program that sends it, and lists it among the replies of every
 * request that has any. Other programs do not have the relation.
 */
public final class RejectReply {
  /** The name of the relation. No file can be included as {@code client}. */
  public static final String NAME = "client::reject";

  /** The name that rules can use instead, unless the program has its own relation of that name. */
  public static final String SHORT_NAME = "reject";

  /** The position of the column {@code id: int}. */
  public static final int ID_COLUMN = 0;

  /** The position of the column {@code kind: string}. */
  public static final int KIND_COLUMN = 1;

  /** The position of the column {@code detail: string}. */
  public static final int DETAIL_COLUMN = 2;

  private RejectReply() {}

  /** Returns the reply as a relation. */
  public static Relation relation() {
    return new Relation(
        NAME,
        Relation.Kind.REPLY,
        List.of(
            new Relation.Column("id", Type.Basic.INT),
            new Relation.Column("kind", Type.Basic.STRING),
            new Relation.Column("detail", Type.Basic.STRING)),
        Optional.empty());
  }

  /** Returns whether a program sends the built-in reply. */
  public static boolean isSentBy(CheckedProgram program) {
    Relation relation = program.globals().get(NAME);
    return relation != null
        && relation.kind() == Relation.Kind.REPLY
        && program.source().declarations().stream()
            .noneMatch(one -> one instanceof Declaration.Reply reply && reply.name().equals(NAME));
  }

  /** Returns whether a name denotes the built-in reply in a program. */
  public static boolean is(CheckedProgram program, String relation) {
    return relation.equals(NAME) && isSentBy(program);
  }

  /** Returns the name of a relation as users write it: the short name, unless that is ambiguous. */
  public static String shown(CheckedProgram program, String relation) {
    boolean isShort =
        relation.equals(NAME)
            && !program.globals().containsKey(SHORT_NAME)
            && program.components().stream()
                .noneMatch(one -> one.relations().containsKey(SHORT_NAME));
    return isShort ? SHORT_NAME : relation;
  }

  /** The values of the column {@code kind}. */
  public enum Kind {
    /** The request's fields are not acceptable. The request has no effect. */
    INVALID("invalid"),
    /** The request conflicts with the stored data, and has no effect. */
    CONSTRAINT("constraint"),
    /** The session and the id belong to a different request. This request has no effect. */
    KEY_REUSED("key-reused"),
    /** The program could not complete the request, which may have had an effect. */
    FAILED("failed"),
    /**
     * The request is {@linkplain StoredAnswers#RETRY_ONLY retry-only}, and has no stored answer.
     */
    ANSWER_BUDGET("answer-budget"),
    /**
     * The id is below its session's {@code low}. Only an earlier attempt may have had an effect.
     */
    ANSWER_FREED("answer-freed");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** Returns the string that a program writes. */
    public String text() {
      return text;
    }

    /** Returns the kind that a string names, or empty if it names none. */
    public static Optional<Kind> of(String text) {
      return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }
  }
}
