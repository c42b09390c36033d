package dev.dedalus.semantics.check;

import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.value.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that the {@code log} and {@code durable} declarations name tables of the right shape. */
final class TableRoleCheck {
  private TableRoleCheck() {}

  static void check(ComponentScope component, DiagnosticCollector report) {
    Set<String> positioned = new HashSet<>();
    List<Declaration.TableRole> roles = TableRoles.declaredIn(component.source());
    boolean hasPosition = roles.stream().anyMatch(one -> one.role() == Declaration.Role.POSITION);
    for (Declaration.TableRole declared : roles) {
      Declaration.Role role = declared.role();
      for (String name : declared.tables()) {
        checkTable(component, declared, name, report);
        if (role == Declaration.Role.POSITION && !positioned.add(TableRoles.prefix(name))) {
          report.add(
              DiagnosticCode.TABLE_ROLE,
              declared.span(),
              "`" + component.name() + "` already has a log position",
              "name only the table that says how far the replica has applied the log");
        }
      }
      if (!hasPosition && (role == Declaration.Role.STATE || role == Declaration.Role.TRANSFER)) {
        report.add(
            DiagnosticCode.TABLE_ROLE,
            declared.span(),
            "`%s` has `%s`, but no log position".formatted(component.name(), role.keywords()),
            "add `log position TABLE;`");
      }
    }
  }

  private static void checkTable(
      ComponentScope component,
      Declaration.TableRole declared,
      String name,
      DiagnosticCollector report) {
    Optional<Declaration.Table> table =
        component.tables().stream().filter(one -> one.name().equals(name)).findFirst();
    Signature signature = component.relations().get(name);
    if (table.isEmpty() || signature == null) {
      List<String> tables = component.tables().stream().map(Declaration.Table::name).toList();
      report.add(
          DiagnosticCode.TABLE_ROLE,
          declared.span(),
          "`" + name + "` is not a table of `" + component.name() + "`",
          Suggestion.or(name, tables, "declare it with `table`"));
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
      case DURABLE, STATE -> Optional.empty();
    };
  }
}
