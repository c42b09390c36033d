package dev.dedalus.semantics;

import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a request is routed and answered.
 *
 * @param relation its name; columns are in {@link CheckedProgram#globals()}
 * @param component who reads it
 * @param target which logical instances get it
 * @param replies relations of which the first with the request's id answers it; empty: not answered
 * @param exemptFromQuota whether routers admit it while a node's storage quota is exceeded
 * @param ranges the declared ranges by column name; routers reject a value outside its range
 * @param defaults the values of the fields that a client may omit
 */
public record Request(
    String relation,
    String component,
    Target target,
    List<String> replies,
    boolean exemptFromQuota,
    SortedMap<String, IntRange> ranges,
    Map<String, Value> defaults) {
  /** The declared columns that clients and routers fill in. They never identify data. */
  public static final Set<String> AUTOMATIC_COLUMNS = Set.of("id", "low");

  public Request {
    replies = List.copyOf(replies);
    defaults = Collections.unmodifiableMap(new TreeMap<>(defaults));
    ranges = Collections.unmodifiableSortedMap(new TreeMap<>(ranges));
  }

  /** Creates a request without ranges. */
  public Request(
      String relation,
      String component,
      Target target,
      List<String> replies,
      boolean exemptFromQuota) {
    this(relation, component, target, replies, exemptFromQuota, new TreeMap<>(), Map.of());
  }

  /** Creates a request without ranges that is subject to the storage quota. */
  public Request(String relation, String component, Target target, List<String> replies) {
    this(relation, component, target, replies, false);
  }

  /** Returns the range of a column, if it declares one. */
  public Optional<IntRange> range(String column) {
    return Optional.ofNullable(ranges.get(column));
  }

  /** Returns a generated value for a column, {@linkplain IntRange#wrap wrapped} into its range. */
  public Value fitted(String column, Value value) {
    IntRange range = ranges.get(column);
    return range != null && value instanceof Value.IntValue(long number)
        ? Value.of(range.wrap(number))
        : value;
  }

  /** Which instances of the component get a request. */
  public enum Target {
    /** There is one instance only. */
    ONLY,
    /** One of the router's choice, another after a time-out. */
    ANY,
    /** Every instance. */
    ALL
  }
}
