package dev.dedalus.admin.watch;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status of a protocol at one point in time.
 *
 * @param plan what it runs; empty while it is not known where it runs
 * @param base the program as written, to compare the plan with
 * @param move what a move to another plan is waiting for, as a sentence; empty if there is none
 * @param parts those of the plan, and last the routers as one more, {@link PlanOutline#ROUTER}
 * @param channels between parts, in their order; those within a part too
 * @param shards by index; empty if the plan is not sharded
 * @param messages those between the keys of a service
 * @param traffic now
 * @param history of the last hour, oldest first
 * @param marks of the last hour, oldest first
 */
public record StatusSnapshot(
    String protocol,
    Instant time,
    Optional<PlanOutline> plan,
    Optional<PlanOutline> base,
    Optional<String> move,
    List<Part> parts,
    List<Channel> channels,
    List<ShardLoad> shards,
    MessageBacklog messages,
    Traffic traffic,
    List<Traffic> history,
    List<Mark> marks) {
  public StatusSnapshot {
    parts = List.copyOf(parts);
    channels = List.copyOf(channels);
    shards = List.copyOf(shards);
    history = List.copyOf(history);
    marks = List.copyOf(marks);
  }

  /** Nodes and routers. */
  public List<Member> processes() {
    return parts.stream().flatMap(part -> part.processes().stream()).toList();
  }

  /** Whether it runs as planned: every process is ready. */
  public boolean isReady() {
    return !parts.isEmpty() && processes().stream().allMatch(Member::ready);
  }

  /**
   * A part of the plan.
   *
   * @param skew what the busiest partition receives, over the mean of all; 1 where nothing comes
   */
  public record Part(
      String name,
      String component,
      int instances,
      int partitions,
      double skew,
      List<Member> processes) {
    public Part {
      processes = List.copyOf(processes);
    }
  }

  /**
   * A node or router.
   *
   * @param answers whether it says anything
   * @param waitsFor why it is not ready, as the end of a sentence about it
   * @param cores how much of a core it uses
   * @param messagesPerSecond that it receives from its peers
   * @param started empty if that is not known
   */
  public record Member(
      String name,
      boolean answers,
      boolean ready,
      Optional<String> waitsFor,
      double cores,
      double messagesPerSecond,
      double residentBytes,
      Optional<Instant> started) {}

  /**
   * What parts send to each other.
   *
   * @param relations what may travel on it
   */
  public record Channel(String from, String to, List<String> relations, double messagesPerSecond) {
    public Channel {
      relations = List.copyOf(relations);
    }
  }

  /**
   * What clients see.
   *
   * @param isMeasured whether a router has been read twice; the rates are otherwise unknown, and 0
   * @param errorsPerSecond the requests that were refused, timed out or got an error
   * @param p50Micros from a request's arrival at a router to the reply; empty if there was none
   * @param unanswered requests without a reply now
   */
  public record Traffic(
      Instant time,
      boolean isMeasured,
      double repliesPerSecond,
      double errorsPerSecond,
      OptionalLong p50Micros,
      OptionalLong p99Micros,
      long unanswered) {}

  /**
   * Something that has happened.
   *
   * @param what the name of a process, or the hash of the plan that runs then
   */
  public record Mark(Instant time, Kind kind, String what) {
    /** What can happen. */
    public enum Kind {
      /** A process has started again. */
      RESTARTED,
      /** A process has not answered several times. */
      SILENT,
      /** A move to another plan has begun. */
      MOVING,
      /** It runs with another plan. */
      MOVED,
      /** A move has ended, and the plan is the same. */
      STAYED
    }
  }
}
