package dev.dedalus.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change of the number of logical nodes of a component that declares {@code log resizable}. All
 * its new nodes start from the rows of one old node. docs/internals/migration.md#changing-f gives
 * the safety argument.
 */
record LogResize(String component) {
  /** Returns the change, if either schema declares a component with another count as resizable. */
  static Optional<LogResize> between(DurableSchema before, DurableSchema after) {
    return resized(before, after).stream()
        .filter(name -> before.isResizable(name) || after.isResizable(name))
        .findFirst()
        .map(LogResize::new);
  }

  private static List<String> resized(DurableSchema before, DurableSchema after) {
    return before.instances().keySet().stream()
        .filter(name -> after.instances().containsKey(name))
        .filter(name -> count(before, name) != count(after, name))
        .toList();
  }

  /** Returns why the safety argument does not cover this change, or empty if it does. */
  Optional<String> obstacle(DurableSchema before, DurableSchema after) {
    if (!before.isResizable(component) || !after.isResizable(component)) {
      return Optional.of(
          "both programs must declare `log resizable`; change the declaration in another migration");
    }
    return resized(before, after).stream()
        .filter(name -> !name.equals(component))
        .findFirst()
        .map(name -> "only the number of " + component + " can change")
        .or(() -> otherState(before, after))
        .or(() -> addresses(before, after));
  }

  private Optional<String> otherState(DurableSchema before, DurableSchema after) {
    return Stream.of(before, after)
        .flatMap(schema -> schema.relations().keySet().stream())
        .filter(name -> !name.startsWith(DurableSchema.name(component, "")))
        .findFirst()
        .map(name -> "the program also keeps " + name);
  }

  /** The address of a removed node becomes {@code nobody}, which could merge rows or their keys. */
  private Optional<String> addresses(DurableSchema before, DurableSchema after) {
    return before.relations().keySet().stream()
        .filter(_ -> count(after, component) < count(before, component))
        .filter(name -> before.mayHoldAddresses(name) && !before.declaration(name).isSingleRow())
        .findFirst()
        .map(name -> name + " may contain the addresses of removed nodes");
  }

  private static int count(DurableSchema schema, String name) {
    return schema.instances().getOrDefault(name, 0);
  }
}
