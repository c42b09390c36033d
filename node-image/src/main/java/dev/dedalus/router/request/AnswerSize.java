package dev.dedalus.router.request;

import dev.dedalus.client.RequestForm;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.value.Type;

/** What a type of request can add to a program's stored answers. */
public enum AnswerSize {
  /** The program declares no stored answers, or the request has no reply or no {@code low}. */
  NONE,
  /** All replies have a fixed size. */
  FIXED,
  /** A reply contains a string, bytes or a set. */
  VARIABLE;

  static AnswerSize of(CheckedProgram program, RequestForm request) {
    boolean hasLow =
        program.global(request.name()).columns().stream()
            .anyMatch(column -> column.name().equals("low") && column.type() == Type.Basic.INT);
    if (!hasLow || !request.answered() || !StoredAnswers.areDeclaredBy(program)) {
      return NONE;
    }
    return hasVariableReply(program, request) ? VARIABLE : FIXED;
  }

  /** Whether a reply can have data from a table, whose size the request does not reveal. */
  static boolean mayReturnStoredValues(CheckedProgram program, RequestForm request) {
    return hasVariableReply(program, request)
        && program.components().stream()
            .flatMap(component -> component.relations().values().stream())
            .anyMatch(relation -> relation.table().isPresent() && varies(relation));
  }

  private static boolean hasVariableReply(CheckedProgram program, RequestForm request) {
    return request.replies().stream().anyMatch(reply -> varies(program.global(reply)));
  }

  private static boolean varies(Relation relation) {
    return relation.columns().stream().anyMatch(column -> varies(column.type()));
  }

  private static boolean varies(Type type) {
    return switch (type) {
      case Type.Basic basic -> basic == Type.Basic.STRING || basic == Type.Basic.BYTES;
      case Type.Tuple tuple -> tuple.elements().stream().anyMatch(AnswerSize::varies);
      case Type.SetOf _ -> true;
    };
  }
}
