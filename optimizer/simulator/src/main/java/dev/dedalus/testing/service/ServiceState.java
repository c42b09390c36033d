package dev.dedalus.testing.service;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Table;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows of all tables of a service.
 *
 * @param rows sorted by table, and then by row
 * @param suspended the timers among the rows whose transactions have failed. They do not fire.
 */
public record ServiceState(List<Fact> rows, Set<Fact> suspended) {

  public ServiceState {
    rows =
        rows.stream()
            .sorted(Comparator.comparing(Fact::relation).thenComparing(Fact::row))
            .toList();
    suspended = suspended.stream().filter(rows::contains).collect(Collectors.toUnmodifiableSet());
  }

  /** Creates a state without suspended timers. */
  public ServiceState(List<Fact> rows) {
    this(rows, Set.of());
  }

  /** Returns the state in which a row of timers is suspended. */
  ServiceState suspending(Fact timer) {
    Set<Fact> all = new HashSet<>(suspended);
    all.add(timer);
    return new ServiceState(rows, all);
  }

  /** Returns the state with the {@code init} rows. */
  static ServiceState initial(ReplicatedService service) {
    List<Fact> init =
        service.tables().stream()
            .flatMap(table -> table.init().stream().map(row -> new Fact(table.name(), row)))
            .toList();
    return new ServiceState(List.of()).changed(service, List.of(), init);
  }

  /** Returns the state without the rows whose deadline is at or below a time. */
  ServiceState at(ReplicatedService service, long now) {
    List<Fact> living =
        rows.stream()
            .filter(fact ->
                table(service, fact).deadline().stream()
                    .allMatch(column -> ((Value.IntValue) fact.row().get(column)).value() > now))
            .toList();
    return living.size() == rows.size() ? this : new ServiceState(living, suspended);
  }

  /** Applies the deletions of a command, and then its writes. */
  ServiceState changed(ReplicatedService service, Collection<Fact> deletions, List<Fact> writes) {
    Set<Fact> deleted = Set.copyOf(deletions);
    Map<Fact, Fact> byKey = new HashMap<>();
    writes.forEach(fact -> byKey.merge(key(service, fact), fact, (a, b) -> better(service, a, b)));
    Set<Fact> unchanged = new HashSet<>(suspended);
    unchanged.removeIf(timer -> byKey.containsKey(key(service, timer)));
    for (Fact old : rows) {
      if (!deleted.contains(old)) {
        boolean competes = table(service, old).register().isPresent();
        byKey.merge(
            key(service, old),
            old,
            (written, kept) -> competes ? better(service, written, kept) : written);
      }
    }
    return new ServiceState(List.copyOf(byKey.values()), unchanged);
  }

  /** Returns the table and the key columns of a row. */
  static Fact key(ReplicatedService service, Fact fact) {
    List<Value> key = table(service, fact).key().stream().map(fact.row()::get).toList();
    return new Fact(fact.relation(), Row.of(key));
  }

  /** Returns the row with the better value in a register, and otherwise the lesser row. */
  private static Fact better(ReplicatedService service, Fact first, Fact second) {
    int order =
        table(service, first)
            .register()
            .map(register -> compare(register, first.row(), second.row()))
            .orElse(0);
    return (order != 0 ? order : first.row().compareTo(second.row())) <= 0 ? first : second;
  }

  private static int compare(Relation.Register register, Row first, Row second) {
    Value left = first.get(register.value());
    Value right = second.get(register.value());
    return register.max() ? right.compareTo(left) : left.compareTo(right);
  }

  static Table table(ReplicatedService service, Fact fact) {
    return service.table(fact.relation()).orElseThrow();
  }
}
