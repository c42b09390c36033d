package dev.dedalus.semantics.check;

import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What {@code key (..) keep max(..)} says of a table. */
final class Registers {
  private final Declaration.Table table;
  private final DiagnosticCollector report;

  private Registers(Declaration.Table table, DiagnosticCollector report) {
    this.table = table;
    this.report = report;
  }

  /** The register that a table is; absent if it is none, or after a diagnostic. */
  static Optional<Relation.Register> of(Declaration.Table table, DiagnosticCollector report) {
    return new Registers(table, report).register();
  }

  private Optional<Relation.Register> register() {
    if (table.keep().isEmpty()) {
      return Optional.empty();
    }
    Declaration.Keep keep = table.keep().get();
    int value = column(keep.column(), keep.span());
    List<Integer> key = new ArrayList<>();
    for (String name : table.key().orElse(List.of())) {
      key.add(column(name, table.span()));
    }
    if (value < 0 || key.contains(-1)) {
      return Optional.empty();
    }
    if (table.until().isPresent()) {
      wrong(
          table.until().get().span(),
          "cannot have both `keep` and `until`",
          "remove `until`, and use `forget` to declare which rows may be deleted");
      return Optional.empty();
    }
    if (key.contains(value)) {
      wrong(
          keep.span(),
          "has `keep` on column `" + keep.column() + "`, which is part of its key",
          "remove that column from `key`");
      return Optional.empty();
    }
    if (table.key().isEmpty()) {
      for (int i = 0; i < table.columns().size(); i++) {
        if (i != value) {
          key.add(i);
        }
      }
    }
    return Optional.of(new Relation.Register(key.stream().distinct().toList(), value, keep.max()));
  }

  /** The index of a column; -1 after a diagnostic. */
  private int column(String name, Span span) {
    List<String> names = table.columns().stream().map(Declaration.Column::name).toList();
    int found = names.indexOf(name);
    if (found < 0) {
      wrong(
          span,
          "has no column `" + name + "`",
          Suggestion.or(name, names, "its columns are " + String.join(", ", names)));
    }
    return found;
  }

  private void wrong(Span span, String what, String help) {
    report.add(DiagnosticCode.REGISTER, span, "table `" + table.name() + "` " + what, help);
  }
}
