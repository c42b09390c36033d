package dev.dedalus.semantics;

import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The columns after the {@code |} of a reply. The reply's relation has a set in their place, whose
 * type does not name them.
 */
public final class ReplyRows {
  private ReplyRows() {}

  /** Returns the names of the columns of each row of a reply; empty for a reply without rows. */
  public static List<String> names(ParsedProgram program, String reply) {
    for (Declaration.Reply declared : program.declarations(Declaration.Reply.class)) {
      if (declared.name().equals(reply)) {
        return declared.rows().stream().map(Declaration.Column::name).toList();
      }
    }
    return List.of();
  }

  /** Returns the same columns with their types. */
  public static List<Relation.Column> columns(CheckedProgram program, String reply) {
    List<String> names = names(program.source(), reply);
    if (names.isEmpty()) {
      return List.of();
    }
    Type row = ((Type.SetOf) program.global(reply).columns().getLast().type()).element();
    List<Type> types = names.size() == 1 ? List.of(row) : ((Type.Tuple) row).elements();
    return IntStream.range(0, names.size())
        .mapToObj(i -> new Relation.Column(names.get(i), types.get(i)))
        .toList();
  }
}
