package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Row;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Resolves and checks the clauses {@code key} and {@code expires at} of a service's table. */
final class ServiceTables {

  private final Declaration.Table declared;
  private final Relation typed;
  private final List<String> names;
  private final List<Diagnostic> errors;

  private ServiceTables(Declaration.Table declared, Relation typed, List<Diagnostic> errors) {
    this.declared = declared;
    this.typed = typed;
    this.names = typed.columns().stream().map(Relation.Column::name).toList();
    this.errors = errors;
  }

  static ReplicatedService.Table resolve(
      Declaration.Table declared, Relation typed, List<Diagnostic> errors) {
    return new ServiceTables(declared, typed, errors).resolve();
  }

  private ReplicatedService.Table resolve() {
    Relation.Table table = typed.table().orElseThrow();
    List<Integer> key = table.register().map(Relation.Register::key).orElseGet(this::key);
    checkInit(table.init(), key);
    if (declared.firesAt().isPresent()
        && (declared.expiresAt().isPresent() || declared.keep().isPresent())) {
      errors.add(
          ServiceRestrictions.error(
              declared.span(),
              "a table with `fires at` cannot have `expires at` or `keep`",
              "remove that clause; firing deletes the row, and a write replaces it"));
    }
    OptionalInt shardKey =
        declared.shardedBy().stream().mapToInt(column -> names.indexOf(column.name())).findFirst();
    return new ReplicatedService.Table(
        declared.name(),
        typed.columns(),
        key,
        table.register(),
        deadline(declared.expiresAt()),
        deadline(declared.firesAt()),
        shardKey,
        table.init(),
        declared.span());
  }

  private List<Integer> key() {
    if (declared.key().isEmpty()) {
      return IntStream.range(0, names.size()).boxed().toList();
    }
    List<Integer> key = new ArrayList<>();
    for (String name : declared.key().get()) {
      column(name, declared.span()).ifPresent(key::add);
    }
    return key.stream().distinct().toList();
  }

  private void checkInit(List<Row> rows, List<Integer> key) {
    if (rows.stream().map(row -> key.stream().map(row::get).toList()).distinct().count()
        < rows.size()) {
      errors.add(
          ServiceRestrictions.error(
              declared.span(),
              "two `init` rows of `" + declared.name() + "` have the same key",
              "remove one of them, or add a column to `key`"));
    }
  }

  private OptionalInt deadline(Optional<Declaration.ColumnName> clause) {
    if (clause.isEmpty()) {
      return OptionalInt.empty();
    }
    Declaration.ColumnName name = clause.get();
    OptionalInt column = column(name.name(), name.span());
    if (column.isPresent() && typed.columns().get(column.getAsInt()).type() != Type.Basic.INT) {
      errors.add(
          new Diagnostic(
              DiagnosticCode.TYPE_MISMATCH,
              name.span(),
              "the deadline `" + name.name() + "` is not an `int`",
              Optional.of("store the deadline in milliseconds since 1970, as `now(t)` gives them"),
              List.of()));
    }
    return column;
  }

  private OptionalInt column(String name, Span span) {
    if (names.contains(name)) {
      return OptionalInt.of(names.indexOf(name));
    }
    errors.add(
        ServiceRestrictions.error(
            span,
            "table `" + declared.name() + "` has no column `" + name + "`",
            "its columns are " + String.join(", ", names)));
    return OptionalInt.empty();
  }
}
