package dev.dedalus.plan;

import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TableRoles;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The declarations of the durable state that the nodes of a program recover after a crash.
 *
 * @param instances the number of logical nodes of each component, including components without
 *     durable state
 * @param relations the declaration of each durable relation, by {@code component.relation};
 *     relations with equal declarations can hold the same rows
 * @param sharding how the rows are divided into shards
 * @param consensus the tables without whose rows the protocol is unsafe
 */
public record DurableSchema(
    SortedMap<String, Integer> instances,
    SortedMap<String, String> relations,
    ShardScheme sharding,
    SortedSet<String> consensus) {
  /** A column with the address of a node: its type, not its name. */
  private static final Pattern ADDRESS = Pattern.compile(":[^:]*\\bnode\\b(?!:)");

  public DurableSchema {
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    relations = Collections.unmodifiableSortedMap(new TreeMap<>(relations));
    consensus = Collections.unmodifiableSortedSet(new TreeSet<>(consensus));
  }

  /** The schema of a plan's nodes. A program without write-ahead logs has no durable relations. */
  public static DurableSchema of(Placement placement) {
    CheckedProgram program = placement.program();
    SortedMap<String, Integer> instances = new TreeMap<>();
    SortedMap<String, String> relations = new TreeMap<>();
    SortedSet<String> consensus = new TreeSet<>();
    for (Component component : program.components()) {
      TableRoles.of(program, component.name())
          .consensusState()
          .forEach(table -> consensus.add(name(component.name(), table)));
      instances.put(component.name(), component.instances());
      if (program.durable()) {
        KeptRelations.carried(component.rules())
            .filter(component::keeps)
            .forEach(relation ->
                relations.put(
                    name(component.name(), relation),
                    declaration(Objects.requireNonNull(component.relations().get(relation)))));
      }
    }
    return new DurableSchema(instances, relations, ShardScheme.of(placement), consensus);
  }

  /** Whether a relation has a column whose values can contain the address of a node. */
  boolean mayHoldAddresses(String relation) {
    return ADDRESS.matcher(relations.getOrDefault(relation, "")).find();
  }

  /** The qualified name by which users refer to a relation of a component. */
  public static String name(String component, String relation) {
    return component + "." + relation;
  }

  /**
   * Describes the columns and any register clause. It omits {@code until} and {@code init}, which
   * only govern how the rows change over time.
   */
  private static String declaration(Relation relation) {
    String columns =
        relation.columns().stream()
            .map(column -> column.name() + ": " + column.type())
            .collect(Collectors.joining(", ", "(", ")"));
    return columns
        + relation
            .table()
            .flatMap(Relation.Table::register)
            .map(register -> register(relation, register))
            .orElse("");
  }

  private static String register(Relation relation, Relation.Register register) {
    List<Relation.Column> columns = relation.columns();
    return register.key().stream()
            .map(column -> columns.get(column).name())
            .collect(Collectors.joining(", ", " key (", ") keep "))
        + (register.max() ? "max(" : "min(")
        + columns.get(register.value()).name()
        + ")";
  }
}
