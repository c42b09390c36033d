package dev.dedalus.simulation.network;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;

/**
 * The counts of a simulated run, from which the cost model works.
 *
 * @param requests the number that were submitted
 * @param nodes the counts of every physical node, by name
 */
public record Cardinalities(long requests, SortedMap<String, NodeCounts> nodes) {
  /** Takes the place of a rule's id for the joint steps of a coordinator. */
  public static final String JOINT_STEP = "joint step";

  public Cardinalities {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /**
   * Counts of a physical node.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  public NodeCounts node(String name) {
    NodeCounts counts = nodes.get(name);
    if (counts == null) {
      throw new IllegalArgumentException("no node " + name);
    }
    return counts;
  }

  /**
   * Returns the messages or replies of a relation that all nodes sent, once for each destination.
   */
  public long sent(String relation) {
    return nodes.values().stream().mapToLong(node -> node.sent(relation)).sum();
  }

  /** Returns the arrivals of a message, request or timer at all nodes. */
  public long received(String relation) {
    return nodes.values().stream().mapToLong(node -> node.received(relation)).sum();
  }

  /** Returns the facts that a rule derived on all nodes. */
  public long derived(String rule) {
    return nodes.values().stream().mapToLong(node -> node.derived(rule)).sum();
  }

  /** Combines each count with that of another run of the same placement. The requests stay. */
  public Cardinalities combine(Cardinalities other, LongBinaryOperator operator) {
    SortedMap<String, NodeCounts> combined = new TreeMap<>(nodes);
    combined.replaceAll((name, own) -> own.combine(other.node(name), operator));
    return new Cardinalities(requests, combined);
  }

  /** Divides a count by the number of requests, or returns 0 without requests. */
  public double perRequest(long count) {
    return requests == 0 ? 0 : (double) count / requests;
  }

  /**
   * The counts of one physical node.
   *
   * @param steps including idle ones
   * @param sent messages by relation
   * @param received arrivals by relation
   * @param derived facts by the rule's id; a retained fact counts only once
   */
  public record NodeCounts(
      long steps,
      long ticks,
      SortedMap<String, Long> sent,
      SortedMap<String, Long> received,
      SortedMap<String, Long> derived) {
    public NodeCounts {
      sent = Collections.unmodifiableSortedMap(new TreeMap<>(sent));
      received = Collections.unmodifiableSortedMap(new TreeMap<>(received));
      derived = Collections.unmodifiableSortedMap(new TreeMap<>(derived));
    }

    /** Returns the sent messages of a relation. */
    public long sent(String relation) {
      return sent.getOrDefault(relation, 0L);
    }

    /** Returns the arrivals of a relation. */
    public long received(String relation) {
      return received.getOrDefault(relation, 0L);
    }

    /** Returns the facts that a rule derived. */
    public long derived(String rule) {
      return derived.getOrDefault(rule, 0L);
    }

    /** Returns the arrivals of all relations. */
    public long receivedAll() {
      return sum(received);
    }

    private NodeCounts combine(NodeCounts other, LongBinaryOperator operator) {
      return new NodeCounts(
          operator.applyAsLong(steps, other.steps),
          operator.applyAsLong(ticks, other.ticks),
          combine(sent, other.sent, operator),
          combine(received, other.received, operator),
          combine(derived, other.derived, operator));
    }

    private static SortedMap<String, Long> combine(
        SortedMap<String, Long> own, SortedMap<String, Long> other, LongBinaryOperator operator) {
      SortedMap<String, Long> all = new TreeMap<>(own);
      other.keySet().forEach(name -> all.putIfAbsent(name, 0L));
      all.replaceAll((name, count) -> operator.applyAsLong(count, other.getOrDefault(name, 0L)));
      return all;
    }

    private static long sum(SortedMap<String, Long> counts) {
      return counts.values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
