package dev.dedalus.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The effect on the durable state of nodes when they switch to another version of their program. A
 * relation with an unchanged declaration retains its rows, and a new relation starts with its
 * {@code init} rows.
 *
 * @param obstacles one sentence for each reason that makes the switch impossible
 * @param losses a description of each relation whose rows would be lost, by name
 * @param consensus the tables of either version without whose rows the protocol is unsafe
 * @param resize a change of the numbers of logical nodes, which only a live migration can make
 */
public record SchemaChange(
    List<String> obstacles,
    SortedMap<String, String> losses,
    Set<String> consensus,
    Optional<PaxosResize> resize) {
  public SchemaChange {
    obstacles = List.copyOf(obstacles);
    consensus = Set.copyOf(consensus);
    losses = Collections.unmodifiableSortedMap(new TreeMap<>(losses));
  }

  /** Compares two schemas, which may be equal. */
  public static SchemaChange between(DurableSchema before, DurableSchema after) {
    SortedMap<String, String> losses = new TreeMap<>();
    before
        .relations()
        .forEach((name, declaration) -> {
          String now = after.relations().get(name);
          if (now == null) {
            losses.put(name, name + declaration);
          } else if (!now.equals(declaration)) {
            losses.put(name, name + declaration + ", now " + name + now);
          }
        });
    List<String> obstacles = obstacles(before, after, losses);
    Set<String> consensus = new TreeSet<>(before.consensus());
    consensus.addAll(after.consensus());
    List<String> changedCounts = changedCounts(before, after);
    if (changedCounts.isEmpty()) {
      return new SchemaChange(obstacles, losses, consensus, Optional.empty());
    }
    // In general, a quorum of the new nodes could miss a value that a quorum of the old has chosen.
    Optional<PaxosResize> resize =
        PaxosSchema.of(before).map(paxos -> PaxosResize.between(paxos, before, after));
    Optional<String> cause = resize.flatMap(change -> change.obstacle(before, after));
    if (resize.isPresent() && cause.isEmpty()) {
      return new SchemaChange(obstacles, losses, consensus, resize);
    }
    obstacles.addFirst(String.join("; ", changedCounts) + cause.map(why -> ": " + why).orElse(""));
    return new SchemaChange(obstacles, losses, consensus, Optional.empty());
  }

  private static List<String> changedCounts(DurableSchema before, DurableSchema after) {
    List<String> changes = new ArrayList<>();
    before
        .instances()
        .forEach((component, count) -> {
          Integer now = after.instances().getOrDefault(component, count);
          if (!now.equals(count)) {
            changes.add(
                "the number of logical nodes of %s cannot change from %d to %d"
                    .formatted(component, count, now));
          }
        });
    return changes;
  }

  /** Finds the removed components and the changes of sharding that no migration supports. */
  private static List<String> obstacles(
      DurableSchema before, DurableSchema after, SortedMap<String, String> losses) {
    List<String> obstacles = new ArrayList<>();
    for (String component : before.instances().keySet()) {
      if (!after.instances().containsKey(component)) {
        before.relations().keySet().stream()
            .filter(kept -> !losses.containsKey(kept) && before.mayHoldAddresses(kept))
            .findFirst()
            .ifPresent(kept ->
                obstacles.add(
                    "the component %s cannot be removed, because %s may contain its addresses"
                        .formatted(component, kept)));
      }
    }
    List<String> retained = new ArrayList<>(before.relations().keySet());
    retained.removeAll(losses.keySet());
    if (!before.relations().isEmpty()) {
      obstacles.addAll(before.sharding().obstacles(after.sharding(), retained));
    }
    return obstacles;
  }

  /**
   * Why the nodes must not switch to the other version; empty if they may.
   *
   * @param discard the names of relations whose rows may be lost
   */
  public Optional<String> refusal(Collection<String> discard) {
    if (!obstacles.isEmpty()) {
      return Optional.of(String.join("; ", obstacles));
    }
    SortedMap<String, String> lost = new TreeMap<>(losses);
    lost.keySet().removeAll(discard);
    if (!Collections.disjoint(lost.keySet(), consensus)) {
      lost.keySet().retainAll(consensus);
      return Optional.of(
          "the rows of "
              + String.join("; ", lost.values())
              + " would be lost, and the protocol needs them to protect acknowledged writes; keep these"
              + " tables durable with their current column types, or copy the data to a new protocol");
    }
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the rows of "
                + String.join("; ", lost.values())
                + " would be lost; spec.plan.discard: ["
                + String.join(", ", lost.keySet())
                + "] allows the loss");
  }
}
