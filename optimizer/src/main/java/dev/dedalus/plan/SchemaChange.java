package dev.dedalus.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The effect on the durable state of nodes when they switch to another version of their program. A
 * relation with an unchanged declaration retains its rows, and a new relation starts with its
 * {@code init} rows.
 *
 * @param obstacles one sentence for each reason that makes the switch impossible
 * @param losses a description of each relation whose rows would be lost, by name
 */
public record SchemaChange(List<String> obstacles, SortedMap<String, String> losses) {
  /** A column with the address of a node: its type, not its name. */
  private static final Pattern ADDRESS = Pattern.compile(":[^:]*\\bnode\\b(?!:)");

  public SchemaChange {
    obstacles = List.copyOf(obstacles);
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
    return new SchemaChange(obstacles(before, after, losses), losses);
  }

  /**
   * Finds the changes that no migration supports. The number of logical nodes of a component must
   * not change, because a quorum of the larger set could miss a value that a quorum of the smaller
   * set has chosen.
   */
  private static List<String> obstacles(
      DurableSchema before, DurableSchema after, SortedMap<String, String> losses) {
    List<String> obstacles = new ArrayList<>();
    before
        .instances()
        .forEach((component, count) -> {
          Integer now = after.instances().get(component);
          if (now == null) {
            before.relations().entrySet().stream()
                .filter(kept -> !losses.containsKey(kept.getKey()))
                .filter(kept -> ADDRESS.matcher(kept.getValue()).find())
                .findFirst()
                .ifPresent(kept ->
                    obstacles.add(
                        "the component %s cannot be removed, because %s may contain its addresses"
                            .formatted(component, kept.getKey())));
          } else if (!now.equals(count)) {
            obstacles.add(
                "the number of logical nodes of %s cannot change from %d to %d"
                    .formatted(component, count, now));
          }
        });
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
