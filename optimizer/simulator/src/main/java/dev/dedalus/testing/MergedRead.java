package dev.dedalus.testing;

import dev.dedalus.courier.RowRouter;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.simulation.History;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.testing.service.ServiceHistory;
import dev.dedalus.testing.service.ServiceState;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A read from all shards in a test. Its merged reply must be that of one node with the rows that
 * each shard has had at some instant of the read.
 */
final class MergedRead {
  /** With more combinations of instants, the reply is not checked. */
  private static final int COMBINATIONS_MAX = 256;

  private final Fact request;
  private final TestRun run;
  private final Transactions transactions;
  private final ServiceHistory checker;
  private final int start;

  /** The times at which each shard has served this read. */
  private final Map<Shard, Set<Long>> times = new HashMap<>();

  MergedRead(TestRun run, Fact request, Transactions transactions) {
    this.run = run;
    this.request = request;
    this.transactions = transactions;
    this.checker = run.setup.service.orElseThrow();
    this.start = transactions.size();
  }

  /** Records that a shard has served a read of the router. */
  void served(Fact read, StampRecorder.Use use) {
    if (read.relation().equals(request.relation()) && fields(read).equals(fields(request))) {
      times.computeIfAbsent(use.shard(), _ -> new TreeSet<>()).add(use.stamp().now());
    }
  }

  private static Row fields(Fact read) {
    return read.row().slice(RowRouter.FIRST_FIELD, read.row().arity());
  }

  /**
   * Checks the router's reply. One node has one time, so it cannot check a read that compares rows
   * with the different times of several shards.
   *
   * @throws Violation if no combination of instants gives this reply
   */
  void check(Fact merged) {
    Fact reply = History.withClient(merged.relation(), request.row().get(0), merged.row().values());
    List<Long> all = times.values().stream().flatMap(Set::stream).distinct().sorted().toList();
    Stamp stamp = new Stamp(all.isEmpty() ? 0 : all.getFirst(), 0);
    if (merged.relation().equals(RejectReply.NAME)
        || (all.size() > 1
            && checker.model().request(request.relation()).reads(ReplicatedService.NOW))) {
      return;
    }
    List<List<Fact>> combinations = combinations();
    if (combinations.size() < COMBINATIONS_MAX
        && combinations.stream()
            .noneMatch(rows ->
                checker
                    .execute(new ServiceState(rows), ServerTest.withoutLow(request), stamp)
                    .allows(reply))) {
      throw Violation.ofSafety(
          "merged",
          "a read from all shards differs from the same read on one node",
          List.of(run.setup.showRequest(request), run.setup.show(reply)));
    }
  }

  private List<List<Fact>> combinations() {
    List<List<Fact>> combinations = List.of(List.of());
    for (Shard shard : run.execution.network().shards()) {
      List<ServiceState> states =
          IntStream.rangeClosed(start, transactions.size())
              .mapToObj(count -> transactions.rows(shard, count))
              .flatMap(rows ->
                  times.getOrDefault(shard, Set.of(0L)).stream()
                      .map(now -> checker.model().expire(rows, now)))
              .distinct()
              .toList();
      combinations =
          combinations.stream()
              .flatMap(rows ->
                  states.stream()
                      .map(state -> Stream.concat(rows.stream(), state.rows().stream()).toList()))
              .limit(COMBINATIONS_MAX)
              .toList();
    }
    return combinations;
  }
}
