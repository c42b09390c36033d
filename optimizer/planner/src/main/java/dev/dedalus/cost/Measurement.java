package dev.dedalus.cost;

import dev.dedalus.plan.Route;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The work per request on the nodes of a placement, counted in a simulation ({@link Meter}).
 *
 * @param instances by part, the work of each logical instance, all its partitions together
 * @param messages the number per request, by sender (a part, or {@link Route#CLIENT}) and relation
 * @param derived the facts per request on all instances, by part and the rule's id
 * @param outcomes the number of simulated requests, by request and by its first reply
 * @param router the work of all routers together
 * @param timers the work of periodic timers, which {@link Loads} adds
 * @param truncated whether the simulation has reached its limits, so that the counts are too low
 */
public record Measurement(
    SortedMap<String, List<NodeWork>> instances,
    SortedMap<String, SortedMap<String, Double>> messages,
    SortedMap<String, SortedMap<String, Double>> derived,
    SortedMap<String, SortedMap<String, Double>> outcomes,
    NodeWork router,
    List<TimerWork> timers,
    boolean truncated) {

  /** The name in {@link #outcomes} for the requests without a reply. */
  public static final String NO_REPLY = "";

  public Measurement {
    outcomes = Collections.unmodifiableSortedMap(new TreeMap<>(outcomes));
    timers = List.copyOf(timers);
    instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
    derived = Collections.unmodifiableSortedMap(new TreeMap<>(derived));
  }

  /** How many messages of a relation a sender sends for a request. */
  public double messages(String sender, String relation) {
    SortedMap<String, Double> sent = messages.get(sender);
    return sent == null ? 0 : sent.getOrDefault(relation, 0.0);
  }

  /** How many messages of a relation all senders together send for a request. */
  public double messages(String relation) {
    return messages.keySet().stream().mapToDouble(sender -> messages(sender, relation)).sum();
  }

  /** Returns how many messages of a relation a part sends each second, whatever the load. */
  public double messagesPerSecond(String part, String relation) {
    return perSecond(TimerWork::messages, part, relation);
  }

  /** Returns how many facts a rule derives each second, whatever the load. */
  public double derivedPerSecond(String part, String rule) {
    return perSecond(TimerWork::derived, part, rule);
  }

  private double perSecond(
      Function<TimerWork, SortedMap<String, SortedMap<String, Double>>> counts,
      String part,
      String name) {
    return timers.stream()
        .mapToDouble(timer ->
            1_000
                * counts
                    .apply(timer)
                    .getOrDefault(part, Collections.emptySortedMap())
                    .getOrDefault(name, 0.0)
                / timer.periodMillis())
        .sum();
  }

  /** Returns how many rules of a part have derived a fact. */
  public long activeRules(String part) {
    SortedMap<String, Double> rules = derived.get(part);
    return rules == null ? 0 : rules.values().stream().filter(facts -> facts > 0).count();
  }
}
