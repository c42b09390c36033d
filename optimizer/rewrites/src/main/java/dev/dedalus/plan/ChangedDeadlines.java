package dev.dedalus.plan;

import dev.dedalus.placement.Placement;
import dev.dedalus.replication.RuleChange;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableMigration;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the deadlines through which a new program could delete stored rows as soon as it starts.
 * Only the rows tell whether it would, so the new nodes check them.
 */
public final class ChangedDeadlines {
  private final DurableSchema stored;
  private final Set<String> oldExpiries;
  private final Set<String> oldTimers;

  private ChangedDeadlines(DurableSchema stored, Set<String> oldExpiries, Set<String> oldTimers) {
    this.stored = stored;
    this.oldExpiries = oldExpiries;
    this.oldTimers = oldTimers;
  }

  /** Starts from the program that has stored the rows. */
  public static ChangedDeadlines since(CheckedProgram before) {
    return new ChangedDeadlines(
        DurableSchema.of(Placement.asWritten(before)),
        RuleChange.deadlines(before),
        RuleChange.timers(before));
  }

  /**
   * Starts from the schema of a program that no longer compiles. A schema records no timers, so all
   * count as new.
   */
  public static ChangedDeadlines since(DurableSchema before) {
    Set<String> expiries = new HashSet<>();
    for (String name : before.relations().keySet()) {
      before
          .declaration(name)
          .service()
          .ifPresent(table -> expiries.add(column(name, table.deadline())));
    }
    return new ChangedDeadlines(before, expiries, Set.of());
  }

  /**
   * Returns a conversion with the deadlines that the nodes of the next program must check.
   *
   * @param accepted the entries of {@code spec.plan.discard}
   */
  public Conversion addTo(Conversion conversion, CheckedProgram next, Collection<String> accepted) {
    Set<String> expiries = RuleChange.deadlines(next);
    Set<String> timers = RuleChange.timers(next);
    DurableSchema after = DurableSchema.of(Placement.asWritten(next));
    List<Conversion.Deadline> changed = new ArrayList<>();
    for (String name : stored.relations().keySet()) {
      String successor = conversion.newName(name);
      if (conversion.discard().contains(name) || !after.relations().containsKey(successor)) {
        continue;
      }
      List<String> columns = after.declaration(successor).names();
      Conversion.Table table = conversion.tables().get(name);
      for (int at = 0; at < columns.size(); at++) {
        boolean expires = expiries.contains(column(successor, columns.get(at)));
        if (expires || timers.contains(column(successor, columns.get(at)))) {
          int former = formerDeadline(name, expires);
          int source =
              table == null ? at : table.columns().isEmpty() ? -1 : table.columns().get().get(at);
          if (source >= 0
              ? source != former
              : !hasDistantDefault(next, name, conversion, columns.get(at))) {
            changed.add(new Conversion.Deadline(name, columns.get(at), former));
          }
        }
      }
    }
    changed.removeIf(deadline -> accepted.contains(deadline.name()));
    return new Conversion(
        conversion.discard(),
        conversion.tables(),
        conversion.cloned(),
        conversion.addsReplicas(),
        changed);
  }

  /** A timer is no earlier form of an expiry, because its rules may have kept the row. */
  private int formerDeadline(String table, boolean expires) {
    List<String> columns =
        stored.declaration(table).names().stream().map(one -> column(table, one)).toList();
    return Stream.concat(expires ? Stream.empty() : oldTimers.stream(), oldExpiries.stream())
        .mapToInt(columns::indexOf)
        .filter(at -> at >= 0)
        .findFirst()
        .orElse(-1);
  }

  /** Such a column needs no check. */
  private static boolean hasDistantDefault(
      CheckedProgram next, String name, Conversion conversion, String column) {
    Conversion.Table table = Objects.requireNonNull(conversion.tables().get(name));
    Component component = next.component(name.substring(0, name.indexOf('.')));
    Relation relation = Objects.requireNonNull(component.relations().get(table.name()));
    return table.statement().isEmpty()
        && table.columns().isPresent()
        && TableMigration.of(relation).defaults().get(column) instanceof Value.IntValue(long millis)
        && millis > System.currentTimeMillis() + Conversion.Deadline.MARGIN_MILLIS;
  }

  private static String column(String qualifiedTable, String column) {
    return qualifiedTable.substring(qualifiedTable.indexOf('.') + 1) + "." + column;
  }
}
