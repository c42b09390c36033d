package dev.dedalus.placement;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The registers of which each partition has its own rows
 * (docs/internals/rewrites.md#watermark-partitioning). The logical node has the highest of them.
 */
public final class LocalWatermarks {
  private LocalWatermarks() {}

  /** Returns those of a part, by name. */
  public static SortedMap<String, Relation.Register> of(Placement placement, Part part) {
    SortedMap<String, Relation.Register> local = new TreeMap<>();
    // Behind an acknowledged gate, a register without a key is replicated instead.
    if (part.distribution() instanceof Distribution.ByKey(var keys)
        && placement.acknowledgedGateTo(part.name()).isEmpty()) {
      KeptRelations.carried(part.rules())
          .filter(name -> !keys.containsKey(name))
          .forEach(name ->
              placement
                  .relation(part.component(), name)
                  .flatMap(Relation::table)
                  .flatMap(Relation.Table::register)
                  .ifPresent(register -> local.put(name, register)));
    }
    return local;
  }

  /** Returns the declaration of a relation, if it is a local watermark. */
  public static Optional<Relation.Register> find(
      Placement placement, String component, String relation) {
    return placement.partsOf(component).stream()
        .flatMap(part -> Stream.ofNullable(of(placement, part).get(relation)))
        .findFirst();
  }

  /** Returns a logical node's rows of any relation, given those of all its partitions. */
  public static Collection<Row> merge(
      Placement placement, String component, Relation relation, Collection<Row> rows) {
    Optional<Relation.Register> local =
        relation
            .table()
            .flatMap(Relation.Table::register)
            .flatMap(_ -> find(placement, component, relation.name()));
    if (local.isEmpty()) {
      return rows;
    }
    Map<List<Value>, Row> highest = new LinkedHashMap<>();
    rows.forEach(row -> offer(local.get(), row, highest));
    return highest.values();
  }

  /** Stores a row under its key, unless the register prefers the one that is there. */
  public static void offer(Relation.Register register, Row row, Map<List<Value>, Row> highest) {
    Comparator<Row> order =
        Comparator.<Row, Value>comparing(one -> one.get(register.value()))
            .thenComparing(Comparator.reverseOrder());
    highest.merge(register.key().stream().map(row::get).toList(), row, BinaryOperator.maxBy(order));
  }
}
