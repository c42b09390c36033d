package dev.dedalus.rewrite;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One application of a rewrite, as a plan or a {@code --steps} file lists it.
 *
 * @param rewrite a name from the {@link RewriteCatalogue}
 * @param component the part that the step changes; empty for sharding, which changes all parts
 * @param rules the ids of the rules that move or change; may be empty
 * @param into the name of the new part to which the rules move
 * @param keys the partition keys of some or all relations. The other keys are inferred.
 * @param partitions the number of partitions afterwards; 1 if the step does not partition
 * @param shards the number of shards that a sharding step creates; 1 for all other steps
 * @param links the choices that only a joint decoupling has
 */
public record Step(
    String rewrite,
    String component,
    List<String> rules,
    Optional<String> into,
    SortedMap<String, List<String>> keys,
    int partitions,
    int shards,
    Links links) {
  /**
   * How a joint decoupling connects its halves (docs/internals/joint-steps.md#the-rewrite).
   *
   * @param divided the ids of the rules whose bodies run in the other half than their heads
   * @param pushed the events of the coordinator that need no joint step
   * @param routed the tables of the coordinator whose rows go only to the partitions of their keys
   */
  public record Links(List<String> divided, List<String> pushed, List<String> routed) {
    public static final Links NONE = new Links(List.of(), List.of(), List.of());

    public Links {
      divided = List.copyOf(divided);
      pushed = List.copyOf(pushed);
      routed = List.copyOf(routed);
    }
  }

  public Step {
    rules = List.copyOf(rules);
    keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
  }

  /** Creates a step that creates no shards. */
  public Step(
      String rewrite,
      String component,
      List<String> rules,
      Optional<String> into,
      SortedMap<String, List<String>> keys,
      int partitions) {
    this(rewrite, component, rules, into, keys, partitions, 1, Links.NONE);
  }

  /** Returns the step that runs the program as a number of shards. */
  public static Step sharding(int shards) {
    return new Step(
        ShardingRewrite.NAME,
        "",
        List.of(),
        Optional.empty(),
        new TreeMap<>(),
        1,
        shards,
        Links.NONE);
  }

  /** Returns the step that distributes the shards of a component over partitions. */
  public static Step shardPartitioning(String component, int partitions) {
    return partitioning(ShardPartitioning.NAME, component, new TreeMap<>(), partitions);
  }

  /** Returns the rewrite and the part that it changes, such as {@code relay of leader}. */
  public String title() {
    return component.isEmpty() ? rewrite : rewrite + " of " + component;
  }

  /** A step without rules, target or keys. */
  public static Step on(String rewrite, String component) {
    return new Step(rewrite, component, List.of(), Optional.empty(), new TreeMap<>(), 1);
  }

  /** A step that changes one rule without moving it. */
  public static Step changing(String rewrite, String component, String rule) {
    return changing(rewrite, component, List.of(rule));
  }

  /** A step that changes several rules without moving them. */
  public static Step changing(String rewrite, String component, List<String> rules) {
    return new Step(rewrite, component, rules, Optional.empty(), new TreeMap<>(), 1);
  }

  /** A step that moves rules. */
  public static Step moving(String rewrite, String component, List<String> rules, String into) {
    return new Step(rewrite, component, rules, Optional.of(into), new TreeMap<>(), 1);
  }

  /** A step that partitions. */
  public static Step partitioning(
      String rewrite, String component, SortedMap<String, List<String>> keys, int partitions) {
    return new Step(rewrite, component, List.of(), Optional.empty(), keys, partitions);
  }

  /** Returns a copy with other keys. */
  public Step withKeys(SortedMap<String, List<String>> columns) {
    return new Step(rewrite, component, rules, into, columns, partitions, shards, links);
  }

  /** Returns a copy with another number of partitions. */
  public Step withPartitions(int number) {
    return new Step(rewrite, component, rules, into, keys, number, shards, links);
  }

  /** Returns a copy with other links. */
  public Step withLinks(Links others) {
    return new Step(rewrite, component, rules, into, keys, partitions, shards, others);
  }
}
