package dev.dedalus.semantics;

import dev.dedalus.stored.ReleasedRoles;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Declaration.Role;
import java.util.ArrayList;
import java.util.List;

/** The {@code log} and {@code durable} declarations of one component. */
public record TableRoles(List<Declaration.TableRole> declarations) {
  public TableRoles {
    declarations = List.copyOf(declarations);
  }

  /** Returns the roles that a component declares, and those that its library revision implies. */
  public static TableRoles of(CheckedProgram program, String component) {
    return of(
        program.source().statements(component, Declaration.TableRole.class),
        program.component(component));
  }

  /** Like {@link #of(CheckedProgram, String)}, but does not search the program's components. */
  public static TableRoles of(Declaration.Component written, Component checked) {
    return of(written.statements(Declaration.TableRole.class), checked);
  }

  private static TableRoles of(List<Declaration.TableRole> declared, Component component) {
    List<Declaration.TableRole> roles = new ArrayList<>(declared);
    if (roles.stream().noneMatch(one -> one.role() == Role.POSITION || one.role() == Role.START)) {
      List<String> tables =
          component.relations().values().stream()
              .filter(relation -> relation.table().isPresent())
              .map(Relation::name)
              .toList();
      roles.addAll(ReleasedRoles.of(tables));
    }
    return new TableRoles(roles);
  }

  /** Returns the tables with a role. */
  public List<String> with(Role role) {
    return new TableRoles(declarations.stream().filter(one -> one.role() == role).toList()).all();
  }

  /** Returns the tables with any role, all of which must be durable. */
  public List<String> all() {
    return declarations.stream().flatMap(one -> one.tables().stream()).distinct().toList();
  }

  /** Returns the tables of the protocol itself, without the data that it replicates. */
  public List<String> consensusState() {
    return new TableRoles(declarations.stream().filter(one -> one.role() != Role.STATE).toList())
        .all();
  }

  /** Returns the prefix of an included table, such as {@code paxos::}, or else the empty string. */
  public static String prefix(String table) {
    return table.substring(0, table.lastIndexOf(':') + 1);
  }
}
