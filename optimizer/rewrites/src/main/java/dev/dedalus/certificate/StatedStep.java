package dev.dedalus.certificate;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A step as a plan states it.
 *
 * @param number its position in the plan, from 1
 * @param component the part that it changes
 * @param rules the ids of the rules that move or change
 * @param into the new part to which the rules move
 * @param keys the columns that it lists for each relation
 * @param links the {@link #LINKS} that it has
 * @param evidence the entries of each claim
 */
record StatedStep(
    int number,
    String rewrite,
    String component,
    List<String> rules,
    Optional<String> into,
    SortedMap<String, List<String>> keys,
    int partitions,
    int shards,
    Map<String, List<String>> links,
    SortedMap<String, List<String>> evidence) {
  static final List<String> LINKS = List.of("divided", "pushed", "routed");

  StatedStep {
    rules = List.copyOf(rules);
    links = Map.copyOf(links);
    keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
    evidence = Collections.unmodifiableSortedMap(new TreeMap<>(evidence));
  }

  /** The entries of a claim, or an empty list if the evidence does not make that claim. */
  List<String> claimed(String claim) {
    return evidence.getOrDefault(claim, List.of());
  }

  List<String> linked(String list) {
    return links.getOrDefault(list, List.of());
  }

  /** Whether the step changes a part or moves rules to it. */
  boolean concerns(String part) {
    return shards != 1 || component.equals(part) || into.filter(part::equals).isPresent();
  }
}
