package dev.dedalus.semantics;

import java.util.List;
import java.util.Set;

/**
 * How a request is routed and answered.
 *
 * @param relation its name; columns are in {@link CheckedProgram#globals()}
 * @param component who reads it
 * @param target which logical instances get it
 * @param replies relations of which the first with the request's id answers it; empty: not answered
 * @param exemptFromQuota whether routers admit it while a node's storage quota is exceeded
 */
public record Request(
    String relation,
    String component,
    Target target,
    List<String> replies,
    boolean exemptFromQuota) {
  /** The declared columns that clients and routers fill in. They never identify data. */
  public static final Set<String> AUTOMATIC_COLUMNS = Set.of("id", "low");

  public Request {
    replies = List.copyOf(replies);
  }

  /** Creates a request that is subject to the storage quota. */
  public Request(String relation, String component, Target target, List<String> replies) {
    this(relation, component, target, replies, false);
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
