package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import java.util.List;

/** The {@code stores answers} clauses of a program (docs/write/language.md). */
public final class StoredAnswers {
  /**
   * A request with this {@code low}, or a lesser one, may get a stored answer but must not add one.
   * Requests with an idempotency key have exactly this value.
   */
  public static final long RETRY_ONLY = -(1L << 62);

  private StoredAnswers() {}

  /** Returns whether any table has the clause. */
  public static boolean areDeclaredBy(CheckedProgram program) {
    return program.components().stream().anyMatch(one -> !tables(program, one.name()).isEmpty());
  }

  /** Returns the names of a component's tables that have the clause. */
  public static List<String> tables(CheckedProgram program, String component) {
    return program.source().statements(component, Declaration.Table.class).stream()
        .filter(Declaration.Table::storesAnswers)
        .map(Declaration.Table::name)
        .toList();
  }
}
