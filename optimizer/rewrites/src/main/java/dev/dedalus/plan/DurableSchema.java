package dev.dedalus.plan;

import dev.dedalus.placement.KeptRelations;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.syntax.Declaration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The declarations of the durable state that the nodes of a program recover after a crash.
 *
 * @param instances the number of logical nodes of each component, including components without
 *     durable state
 * @param relations the declaration of each durable relation, by {@code component.relation}, as the
 *     text of a {@link DurableDeclaration}
 * @param sharding how the rows are divided into shards
 * @param consensus the tables without whose rows the protocol is unsafe
 */
public record DurableSchema(
    SortedMap<String, Integer> instances,
    SortedMap<String, String> relations,
    ShardScheme sharding,
    SortedSet<String> consensus) {
  public DurableSchema {
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    relations = Collections.unmodifiableSortedMap(new TreeMap<>(relations));
    consensus = Collections.unmodifiableSortedSet(new TreeSet<>(consensus));
  }

  /** The schema of a plan's nodes. A program without write-ahead logs has no durable relations. */
  public static DurableSchema of(Placement placement) {
    CheckedProgram program = placement.program();
    DeclaredTypes types = new DeclaredTypes(program.source().declarations());
    SortedMap<String, Integer> instances = new TreeMap<>();
    SortedMap<String, String> relations = new TreeMap<>();
    SortedSet<String> consensus = new TreeSet<>();
    for (Component component : program.components()) {
      TableRoles roles = TableRoles.of(program, component.name());
      List<String> resizable = roles.with(Declaration.Role.RESIZABLE);
      roles.consensusState().forEach(table -> consensus.add(name(component.name(), table)));
      instances.put(component.name(), component.instances());
      if (program.durable()) {
        Map<String, ServiceTable> ofService = ServiceTable.of(program, component);
        Map<String, List<Declaration.Column>> columns = new HashMap<>();
        program
            .source()
            .statements(component.name(), Declaration.Table.class)
            .forEach(table -> columns.put(table.name(), table.columns()));
        KeptRelations.carried(component.rules())
            .filter(component::keeps)
            .forEach(relation ->
                relations.put(
                    name(component.name(), relation),
                    DurableDeclaration.of(
                            Objects.requireNonNull(component.relations().get(relation)),
                            types.structured(columns.getOrDefault(relation, List.of())),
                            resizable.contains(relation),
                            KeyedReplies.requestKeys(program, relation),
                            Optional.ofNullable(ofService.get(relation)))
                        .text()));
      }
    }
    return new DurableSchema(instances, relations, ShardScheme.of(placement), consensus);
  }

  /** Whether a relation has a column whose values can contain the address of a node. */
  boolean mayHoldAddresses(String relation) {
    return declaration(relation).mayHoldAddresses();
  }

  /** The qualified name by which users refer to a relation of a component. */
  public static String name(String component, String relation) {
    return component + "." + relation;
  }

  /** The qualified name of another relation of the same component. */
  static String sibling(String qualified, String relation) {
    return qualified.substring(0, qualified.indexOf('.') + 1) + relation;
  }

  /** Returns the declaration of one of the {@link #relations}. */
  DurableDeclaration declaration(String relation) {
    return DurableDeclaration.parse(Objects.requireNonNull(relations.get(relation), relation));
  }

  /** Whether a table has a default, a former name or a {@code log key}. */
  public boolean declaresMigration() {
    return relations.keySet().stream().anyMatch(name -> declaration(name).declaresMigration());
  }

  /** Whether a component declares {@code log resizable}. */
  boolean isResizable(String component) {
    return relations.keySet().stream()
        .anyMatch(name -> name.startsWith(name(component, "")) && declaration(name).isResizable());
  }
}
