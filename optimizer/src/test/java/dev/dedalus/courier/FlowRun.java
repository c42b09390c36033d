package dev.dedalus.courier;

import dev.dedalus.courier.FlowScenario.Repair;
import dev.dedalus.courier.FlowScenario.Start;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.simulation.network.StepFunctionCache;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Runs a scenario with the real library and two real couriers, on nodes that hold about 240 parked
 * messages. Shards run at different speeds, split, and lose their leaders. A violation throws a
 * {@link WrongAnswerException}.
 */
final class FlowRun {
  private static final long LETTER_BYTES = LetterMemory.PARKED_OVERHEAD + 100;
  private static final long SPACE_BYTES = 240 * LETTER_BYTES;

  /** For the messages of requests, and for deliveries without credit. */
  private static final long SLACK_BYTES = 25 * LETTER_BYTES;

  private static final long TICK_MILLIS = 100;
  private static final int TICKS_MAX = 4_000;

  /** After this many ticks without progress, time passes faster. */
  private static final int IDLE_TICKS = 20;

  private final FlowScenario scenario;
  private final FlowMutant mutant;
  private final SplittableRandom random;
  private final CourierCluster cluster;
  private final Deque<Start> starts;
  private Optional<CourierCluster.Call> open = Optional.empty();
  private long lastOldNumber;
  private long inheritedBytes;
  private boolean isRepaired;

  FlowRun(StepFunctionCache functions, FlowScenario scenario, FlowMutant mutant, long seed) {
    this.scenario = scenario;
    this.mutant = mutant;
    this.random = new SplittableRandom(seed);
    this.cluster = new CourierCluster(functions, 2, seed);
    this.starts = new ArrayDeque<>(scenario.starts);
    cluster.spaceBytes = scenario == FlowScenario.HALF_FULL_TABLES ? SPACE_BYTES / 2 : SPACE_BYTES;
    cluster.outgoing = (shard, channel, columns) -> mutant.sent(cluster, shard, channel, columns);
    cluster.incoming = (reply, row) -> mutant.received(reply, withoutOldSenders(reply, row));
  }

  private Row withoutOldSenders(String reply, Row row) {
    return reply.equals(RouterProtocol.name(ToRouter.Mail.class))
        ? Row.of(
            row.get(0),
            FlowMutant.map(
                row.get(1),
                letter ->
                    letter.number(0) <= lastOldNumber ? FlowMutant.with(letter, 6, 0) : letter))
        : row;
  }

  /** Returns whether the scenario has stalled until its repair. */
  boolean run() {
    while (!starts.isEmpty() && starts.getFirst().isOld()) {
      cluster.await(send(starts.removeFirst()));
      lastOldNumber = (cluster.applied(0) + 1) * CourierCluster.NUMBERS - 1;
    }
    inheritedBytes = cluster.letterBytes(0);
    List<Integer> splits = List.of(random.nextInt(12), random.nextInt(60));
    long progress = -1;
    long progressMillis = 0;
    int idleTicks = 0;
    for (int tick = 0; !isFinished(); tick++) {
      require(tick < TICKS_MAX, "no end");
      if (splits.contains(tick)) {
        cluster.split();
      } else if (idleTicks == 0 && random.nextInt(60) == 0) {
        cluster.restartLeader(random.nextInt(cluster.shards()));
      }
      cluster.tick(idleTicks < IDLE_TICKS ? TICK_MILLIS : 15 * TICK_MILLIS, this::afterExchange);
      long now =
          cluster.courierList().stream().mapToLong(Courier::delivered).sum()
              + cluster.totalLetterBytes();
      idleTicks = now == progress ? idleTicks + 1 : 0;
      progressMillis = now == progress ? progressMillis : cluster.nowMillis();
      progress = now;
      if (cluster.nowMillis() - progressMillis > Stalls.STALL_MILLIS + 5_000) {
        repair();
        progress = -1;
      }
    }
    requireExactlyOnce();
    return isRepaired;
  }

  private boolean isFinished() {
    return starts.isEmpty()
        && open.isEmpty()
        && cluster.totalLetterBytes() == 0
        && cluster.isSettled();
  }

  private CourierCluster.Call send(Start start) {
    return cluster.call(
        "start",
        start.key(),
        FlowScenario.CHANNELS.indexOf(start.channel()),
        start.to(),
        start.count(),
        start.n());
  }

  private void afterExchange() {
    for (int shard = 0; shard < cluster.shards(); shard++) {
      require(
          cluster.usedBytes(shard) <= Math.max(cluster.spaceBytes, inheritedBytes) + SLACK_BYTES,
          "out of memory");
    }
    open = open.filter(call -> !call.isAnswered());
    boolean isAdmitted =
        mutant.admitsRequest(cluster, cluster.courierList().get(random.nextInt(2)));
    if (open.isEmpty() && !starts.isEmpty() && isAdmitted && random.nextInt(3) == 0) {
      open = Optional.of(send(starts.removeFirst()));
    }
  }

  private void repair() {
    require(scenario.repair != Repair.NONE && !isRepaired, "deadlock");
    isRepaired = true;
    for (int shard = 0; shard < cluster.shards(); shard++) {
      require(cluster.outboxBytes(shard) == 0, "a stall blocks the streams");
      require(
          cluster.usedBytes(shard) < cluster.spaceBytes / 8 * 7,
          "a stall leaves no room for writes");
    }
    Courier courier = cluster.courierList().getFirst();
    List<Handler> stalled =
        courier.contract().handlers().values().stream().filter(courier::isStalled).toList();
    require(!stalled.isEmpty(), "the stall is not reported");
    switch (scenario.repair) {
      case MEMORY -> cluster.spaceBytes *= 8;
      case CORRECTION ->
          IntStream.range(0, FlowScenario.GOSSIPS)
              .forEach(key -> cluster.await(cluster.call("mute", key)));
      default -> purge(courier, stalled.getFirst());
    }
  }

  private void purge(Courier courier, Handler channel) {
    long parked = courier.parked(channel);
    List<Purges.Result> results = new ArrayList<>();
    courier.purges().orElseThrow().start(channel, results::add);
    while (results.isEmpty()) {
      cluster.tick(TICK_MILLIS, this::afterExchange);
    }
    require(results.equals(List.of(new Purges.Result(parked, true))), "the purge gives " + results);
  }

  private void requireExactlyOnce() {
    List<Row> counters = cluster.agreedRows("counters");
    require(
        counters.stream().allMatch(row -> row.get(2).equals(Value.of(0))), "repeated or reordered");
    long received = counters.stream().mapToLong(row -> new Columns(row.values()).number(1)).sum();
    require(
        scenario.messages == 0 || received == scenario.messages, "lost or repeated: " + received);
  }

  private static void require(boolean condition, String violation) {
    if (!condition) {
      throw new WrongAnswerException(violation);
    }
  }
}
