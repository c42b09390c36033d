package dev.dedalus.testing;

import dev.dedalus.courier.Columns;
import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.testing.service.ServiceHistory;
import dev.dedalus.testing.service.ServiceState;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A read from all shards in a test. Its merged reply must be that of one node with the rows that
 * each shard has had at some instant of the read.
 */
final class MergedRead {
  /** With more combinations of instants, the reply is not checked. */
  private static final int COMBINATIONS_MAX = 256;

  final Fact request;

  private final Execution run;
  private final Transactions transactions;
  private final ServiceHistory checker;
  private final ReplyMerger merger;
  private final int start;
  private final Map<Shard, Long> times = new HashMap<>();
  private final Set<Shard> answered = new HashSet<>();
  private List<List<Fact>> combinations = List.of(List.of());

  MergedRead(Execution run, Fact request, Transactions transactions) {
    this.run = run;
    this.request = request;
    this.transactions = transactions;
    this.checker = run.setup.service.orElseThrow();
    this.merger = new ReplyMerger(ReplyMerger.declarations(run.setup.program));
    this.start = transactions.size();
  }

  void served(StampRecorder.Use use) {
    if (!answered.contains(use.shard())) {
      times.put(use.shard(), use.stamp().now());
    }
  }

  /** Adds the reply of a shard, and returns the client's reply once it is known. */
  Optional<Fact> add(Shard shard, Fact reply) {
    if (reply.relation().equals(RejectReply.NAME)) {
      return Optional.of(reply);
    }
    if (!answered.add(shard)) {
      return Optional.empty();
    }
    merger.add(reply);
    List<ServiceState> states =
        IntStream.rangeClosed(start, transactions.size())
            .mapToObj(count ->
                checker
                    .model()
                    .expire(transactions.rows(shard, count), times.getOrDefault(shard, 0L)))
            .distinct()
            .toList();
    combinations =
        combinations.stream()
            .flatMap(rows ->
                states.stream()
                    .map(state -> Stream.concat(rows.stream(), state.rows().stream()).toList()))
            .limit(COMBINATIONS_MAX)
            .toList();
    return answered.size() < shard.count() ? Optional.empty() : Optional.of(checked(merged()));
  }

  private Fact merged() {
    try {
      return merger.result(new Columns(request.row().values()).number(1));
    } catch (ReplyMerger.MergeException failed) {
      return new Fact(
          RejectReply.NAME,
          Row.of(
              request.row().get(1),
              Value.of(RejectReply.Kind.FAILED.text()),
              Value.of(String.valueOf(failed.getMessage()))));
    }
  }

  /**
   * One node has one time, so it cannot check a read that compares rows with the different times of
   * several shards.
   */
  private Fact checked(Fact merged) {
    Fact reply = History.withClient(merged.relation(), request.row().get(0), merged.row().values());
    Stamp stamp = new Stamp(times.values().stream().min(Long::compare).orElse(0L), 0);
    boolean hasOneTime =
        Set.copyOf(times.values()).size() <= 1
            || !checker.model().request(request.relation()).reads(ReplicatedService.NOW);
    if (hasOneTime
        && combinations.size() < COMBINATIONS_MAX
        && combinations.stream()
            .noneMatch(rows ->
                checker
                    .execute(new ServiceState(rows), ServerTest.withoutLow(request), stamp)
                    .allows(reply))) {
      throw Violation.ofSafety(
          "merged",
          "a read from all shards differs from the same read on one node",
          List.of(run.history.showRequest(request), run.history.show(reply)));
    }
    return merged;
  }
}
