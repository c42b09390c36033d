package dev.dedalus.plan;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the channels that rewrites have added. Unnamed columns are called {@code x1, x2, ..}. */
public final class GeneratedChannels {
  private GeneratedChannels() {}

  /** Returns the generated channels of a placement, ordered by name. */
  public static List<Relation> of(Placement placement) {
    return placement.generated().values().stream().filter(Relation::isArrival).toList();
  }

  /** {@code channel relay::command(client: client, id: int);}. */
  static String declaration(Relation relation) {
    return relation.columns().stream()
        .map(column -> name(column.name()) + ": " + column.type())
        .collect(Collectors.joining(", ", "channel " + relation.name() + "(", ");"));
  }

  /** A relation with some of its columns: {@code command(client, id)}. */
  public static String columns(String relation, List<String> columns) {
    return columns.stream()
        .map(GeneratedChannels::name)
        .collect(Collectors.joining(", ", relation + "(", ")"));
  }

  /**
   * Prints the keys of the relations that arrive at a component. The messages and the timer of a
   * reliable channel appear once, under the channel's name.
   */
  public static List<String> arrivingKeys(
      Placement placement, String component, Map<String, List<String>> keys) {
    return keys.entrySet().stream()
        .filter(key ->
            placement.relation(component, key.getKey()).filter(Relation::isArrival).isPresent())
        .map(key -> key(key.getKey(), key.getValue()))
        .distinct()
        .toList();
  }

  private static String key(String relation, List<String> columns) {
    boolean isSlot = columns.equals(List.of("s")) || columns.equals(List.of("r"));
    return isSlot && relation.startsWith(GeneratedNames.RELIABLE)
        ? relation.substring(GeneratedNames.RELIABLE.length(), relation.lastIndexOf("::"))
            + "(slot)"
        : columns(relation, columns);
  }

  private static String name(String column) {
    return column.startsWith("#") ? "x" + column.substring(1) : column;
  }
}
