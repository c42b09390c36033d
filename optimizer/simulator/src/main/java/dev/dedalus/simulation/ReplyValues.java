package dev.dedalus.simulation;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest value of each column of some replies. Generated requests pass such values back, as
 * clients do with tokens and versions.
 */
public final class ReplyValues {
  private final CheckedProgram program;
  private final Map<Relation.Column, Value> latest = new HashMap<>();

  public ReplyValues(CheckedProgram program) {
    this.program = program;
  }

  /**
   * Adds a reply whose first column is the client. A service can send a rejection that its rules do
   * not have.
   */
  public void add(Fact reply) {
    Relation declared = program.globals().get(reply.relation());
    for (int i = 0; declared != null && i < declared.arity(); i++) {
      latest.put(declared.columns().get(i), reply.row().get(i + 1));
    }
  }

  /** Returns the latest value of the reply columns with this name and type. */
  public Optional<Value> get(Relation.Column column) {
    return Optional.ofNullable(latest.get(column));
  }

  /**
   * Returns the value that a field of a request takes from the replies, within the field's range.
   */
  public Optional<Value> echo(Request request, Relation.Column field) {
    return get(field)
        .filter(_ -> !Request.AUTOMATIC_COLUMNS.contains(field.name()))
        .map(value -> request.fitted(field.name(), value));
  }
}
