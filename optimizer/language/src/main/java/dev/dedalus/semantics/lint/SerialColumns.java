package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.Set;

/**
 * Finds the columns that hold request ids or counted numbers, such as slots, which never run out.
 */
public final class SerialColumns extends ColumnFlow<SerialColumns.Mark> {
  enum Mark {
    SERIAL
  }

  private boolean isAnalyzed;

  public SerialColumns(CheckedProgram program) {
    super(program);
  }

  /** Whether one of these columns of a relation contains a serial number. */
  public boolean isAnyOf(Component component, String relation, List<Integer> columns) {
    if (!isAnalyzed) {
      analyze();
    }
    return written(component, relation).stream()
        .anyMatch(place -> columns.contains(place.positions().getFirst()));
  }

  private void analyze() {
    for (Request request : program.requests()) {
      int id =
          program.global(request.relation()).columns().stream()
              .map(Relation.Column::name)
              .toList()
              .indexOf("id");
      if (id >= 0) {
        mark(request.relation(), id, Mark.SERIAL);
      }
    }
    propagate();
    isAnalyzed = true;
  }

  @Override
  Set<Mark> computed(Term expression, Set<Mark> operands) {
    return expression instanceof Term.Arithmetic sum && sum.operator() == Term.Operator.ADD
        ? Set.of(Mark.SERIAL)
        : Set.of();
  }
}
