package dev.dedalus.semantics.check;

import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.value.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the tables that {@code log}, {@code durable} and {@code renames} statements name. */
final class TableRoleCheck {
  private TableRoleCheck() {}

  static void check(ComponentScope component, DiagnosticCollector report) {
    checkKeys(component, report);
    checkRenames(component, report);
    Set<String> positioned = new HashSet<>();
    List<Declaration.TableRole> roles = component.statements(Declaration.TableRole.class);
    Set<String> positions = Set.copyOf(new TableRoles(roles).with(Declaration.Role.POSITION));
    for (Declaration.TableRole declared : roles) {
      Declaration.Role role = declared.role();
      for (String name : declared.tables()) {
        checkTable(component, declared, name, report);
        if (role == Declaration.Role.RESIZABLE && !positions.contains(name)) {
          report.add(
              DiagnosticCode.TABLE_ROLE,
              declared.span(),
              "`" + name + "` is not a log position",
              "name the table of `log position`");
        }
        if (role == Declaration.Role.POSITION && !positioned.add(TableRoles.prefix(name))) {
          report.add(
              DiagnosticCode.TABLE_ROLE,
              declared.span(),
              "`" + component.name() + "` already has a log position",
              "name only the table that says how far the replica has applied the log");
        }
      }
      if (positions.isEmpty()
          && (role == Declaration.Role.STATE || role == Declaration.Role.TRANSFER)) {
        report.add(
            DiagnosticCode.TABLE_ROLE,
            declared.span(),
            "`%s` has `%s`, but no log position".formatted(component.name(), role.keywords()),
            "add `log position TABLE;`");
      }
    }
  }

  private static void checkKeys(ComponentScope component, DiagnosticCollector report) {
    Set<String> keyed = new HashSet<>(component.registers().keySet());
    for (Declaration.TableKey key : component.statements(Declaration.TableKey.class)) {
      Optional<Declaration.Table> table =
          require(component, key.table(), DiagnosticCode.TABLE_ROLE, key.span(), report);
      if (table.isEmpty()) {
        continue;
      }
      List<String> columns = table.get().columns().stream().map(Declaration.Column::name).toList();
      if (!keyed.add(key.table())) {
        report.add(
            DiagnosticCode.TABLE_ROLE,
            key.span(),
            "`" + key.table() + "` already has a key",
            "remove this statement");
      } else if (!columns.containsAll(key.columns())) {
        report.add(
            DiagnosticCode.TABLE_ROLE,
            key.span(),
            "the key names a column that `" + key.table() + "` does not have",
            "choose among its columns: " + String.join(", ", columns));
      }
    }
  }

  private static void checkRenames(ComponentScope component, DiagnosticCollector report) {
    DiagnosticCode code = DiagnosticCode.TABLE_MIGRATION;
    Set<String> named = new HashSet<>();
    for (Declaration.Rename rename : component.statements(Declaration.Rename.class)) {
      Optional<Declaration.Table> table =
          require(component, rename.table(), code, rename.span(), report);
      if (table.isEmpty()) {
        continue;
      }
      int arity = table.get().columns().size();
      if (component.tableIndex().table(rename.former()).isPresent()) {
        report.add(
            code,
            rename.span(),
            "`%s` is still a table of `%s`".formatted(rename.former(), component.name()),
            "use the former name again only in a later version, without this statement");
      } else if (!named.add(rename.former()) || !named.add(rename.table())) {
        report.add(
            code,
            rename.span(),
            "another `renames` names `%s` or `%s`".formatted(rename.former(), rename.table()),
            "keep only the statement for the name that the stored data has");
      } else if (rename.replacement().filter(row -> row.size() != arity).isPresent()) {
        report.add(
            code,
            rename.span(),
            "a row of `" + rename.table() + "` has " + Plurals.of(arity, "column"),
            "give the row after `with` one value per column");
      }
    }
  }

  /** Finds the table that a statement names, and reports an error if there is none. */
  private static Optional<Declaration.Table> require(
      ComponentScope component,
      String name,
      DiagnosticCode code,
      Span span,
      DiagnosticCollector report) {
    Optional<Declaration.Table> table = component.tableIndex().table(name);
    if (table.isEmpty()) {
      List<String> tables =
          report.isFull()
              ? List.of()
              : component.tables().stream().map(Declaration.Table::name).toList();
      report.add(
          code,
          span,
          "`" + name + "` is not a table of `" + component.name() + "`",
          Suggestion.or(name, tables, "declare it with `table`"));
    }
    return table;
  }

  private static void checkTable(
      ComponentScope component,
      Declaration.TableRole declared,
      String name,
      DiagnosticCollector report) {
    Optional<Declaration.Table> table =
        require(component, name, DiagnosticCode.TABLE_ROLE, declared.span(), report);
    Signature signature = component.relations().get(name);
    if (table.isEmpty() || signature == null) {
      return;
    }
    wantedShape(declared.role(), table.get(), signature.columns())
        .ifPresent(shape ->
            report.add(
                DiagnosticCode.TABLE_ROLE,
                declared.span(),
                "`%s` cannot be the %s".formatted(name, declared.role().keywords()),
                "name " + shape));
  }

  /** Describes the table that a role needs, unless this table is one. */
  private static Optional<String> wantedShape(
      Declaration.Role role, Declaration.Table table, List<Signature.Column> columns) {
    boolean startsWithInt =
        !columns.isEmpty() && columns.getFirst().type().map(Type.Basic.INT::equals).orElse(true);
    boolean isCounter = startsWithInt && columns.size() == 1 && table.init().size() == 1;
    String counter = "a table with one `int` column and one `init` row";
    return switch (role) {
      case POSITION -> Optional.of(counter).filter(_ -> !isCounter);
      case START ->
          Optional.of(counter + ", or the log itself with the position in its first column")
              .filter(_ -> !isCounter && !(startsWithInt && columns.size() > 1));
      case TRANSFER -> Optional.of("a table without columns").filter(_ -> !columns.isEmpty());
      case DURABLE, STATE, RESIZABLE -> Optional.empty();
    };
  }
}
