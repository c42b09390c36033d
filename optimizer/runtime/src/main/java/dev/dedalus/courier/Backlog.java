package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Fronts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The pending messages of all shards, which decide whether a transaction may multiply.
 *
 * <pre>
 * condition                                 who may multiply
 * the outboxes exceed 1/8 of the space      no transaction
 * the parked messages exceed 1/8            the stages from the latest one that heads a pair
 * together they would exceed 3/4            no transaction
 * </pre>
 *
 * @param spaceBytes the quota and the reserve minus the tables, on the fullest node. All messages
 *     may converge on that node.
 * @param outboxBytes what these messages would take if they were parked
 * @param latestStage that of the parked messages which are the first of their pair of keys
 */
record Backlog(
    long spaceBytes, long outboxBytes, long parkedBytes, int latestStage, boolean isPurging) {

  static Backlog of(List<ShardLink> links, NodeSpace space, ServiceContract contract) {
    Map<Integer, Long> spaces = new HashMap<>();
    long outboxes = 0;
    long parked = 0;
    int stage = 0;
    boolean isPurging = false;
    for (ShardLink link : links) {
      ShardStatus status = link.status;
      ShardStatus.Flow flow = status.flow();
      NodeSpace.Report node = space.report(link.shard);
      long before = spaces.getOrDefault(node.firstShard(), node.freeBytes());
      spaces.put(
          node.firstShard(),
          before + LetterMemory.ofOutbox(status) + LetterMemory.ofParked(status));
      outboxes += LetterMemory.ofOutboxIfParked(status);
      parked += LetterMemory.ofParked(status);
      isPurging |= flow.isPurging() && !link.leader.isLost();
      for (Fronts fronts : flow.fronts()) {
        stage = Math.max(stage, contract.handler(fronts.tag()).stage());
      }
    }
    long least = spaces.values().stream().min(Long::compare).orElseThrow();
    return new Backlog(Math.max(0, least), outboxes, parked, stage, isPurging);
  }

  /** Whether a stage waits for other messages to finish, which is no stall of its own. */
  boolean yields(int stage, long inFlightBytes) {
    return isPurging
        || outboxBytes + LetterMemory.ifParked(inFlightBytes) > spaceBytes / 8
        || (parkedBytes > spaceBytes / 8 && stage < latestStage);
  }

  /**
   * Whether a transaction may multiply.
   *
   * @param inFlightBytes the allowances of those that already may
   */
  boolean permits(int stage, long inFlightBytes, long allowanceBytes) {
    return !yields(stage, inFlightBytes)
        && outboxBytes + parkedBytes + LetterMemory.ifParked(inFlightBytes + allowanceBytes)
            <= spaceBytes / 4 * 3;
  }
}
