package dev.dedalus.testing;

import dev.dedalus.courier.Columns;
import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.courier.RowRouter;
import dev.dedalus.evaluate.Message;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.simulation.Call;
import dev.dedalus.simulation.History;
import dev.dedalus.simulation.NodeClocks;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Connects the clients of a test to a real router, and that router to the servers of a service. The
 * router runs after each action. A split replaces it, as a migration does.
 */
final class SimulatedRouter {
  /**
   * After this many messages and firings, the courier is cut off, because periodic work never ends.
   */
  static final int BACKGROUND_MAX = 150;

  /** The waits of the generated clients. The longest lasts until the faults have stopped. */
  private static final List<Long> WAITS_MILLIS =
      List.of(0L, 20L, 20L, 300L, 2_000L, 1_000_000_000L, 1_000_000_000L);

  /** In one run of four, the window is so small that the router refuses requests. */
  private static final List<Integer> WINDOWS = List.of(2, 4_096, 4_096, 4_096);

  private final TestRun run;
  private final ServiceContract contract;
  private final Transactions transactions;
  private final SplittableRandom random;
  private final int window;
  private final RouterNetwork network;

  /** The attempts of clients that have not ended. */
  private final List<Attempt> attempts = new ArrayList<>();

  /** The requests that the router has ended without a refusal, and may therefore still send. */
  private final Set<History.RequestId> accepted = new HashSet<>();

  /** The id below which each client has released its answers. */
  private final Map<Value, Value> released = new HashMap<>();

  /** The ends of the waits of the calls that have been sent. */
  private final Map<Call, Long> deadlines = new LinkedHashMap<>();

  /** The times of the reads in the router's own sessions. */
  private final Map<History.RequestId, List<StampRecorder.Use>> served = new HashMap<>();

  /** The merged read that each read of a single shard belongs to. */
  private final Map<History.RequestId, MergedRead> mergedReads = new HashMap<>();

  private final BiConsumer<Fact, StampRecorder.Use> stamps;
  private RowRouter router;
  private long startMillis;
  private Optional<Message> delivered = Optional.empty();
  private boolean allowsWaits = true;

  private record Attempt(Call call, boolean waits, Optional<MergedRead> merged) {}

  /**
   * Starts a router.
   *
   * @param stamps receives a client's request with each time at which it was read in a session of
   *     the router
   */
  SimulatedRouter(
      TestRun run, Transactions transactions, BiConsumer<Fact, StampRecorder.Use> stamps) {
    this.run = run;
    this.contract = ServiceContract.of(run.setup.program);
    this.transactions = transactions;
    this.stamps = stamps;
    this.random = new SplittableRandom(run.seed);
    this.window = WINDOWS.get(random.nextInt(WINDOWS.size()));
    this.network = new RouterNetwork(run, contract, random, this::checkSent);
    this.router = start();
  }

  private RowRouter start() {
    int shards = run.execution.network().shards().size();
    startMillis = run.execution.nowMillis();
    network.connect(isResting());
    return run.setup
        .routers()
        .create(
            shards == 1 ? run.setup.placement : run.setup.placement.withShards(shards),
            network,
            window);
  }

  /** Waiters continue at the new router. Other requests are lost until their clients retry them. */
  private void restart() {
    List<Call> waiters = attempts.stream().filter(Attempt::waits).map(Attempt::call).toList();
    attempts.clear();
    router = start();
    waiters.forEach(this::submit);
  }

  /** Takes a request or its retry. The router sends a new request to this server first. */
  void take(Call call, NodeValue server) {
    if (!deadlines.containsKey(call)) {
      cancelWait(call);
      deadlines.put(call, run.execution.nowMillis() + drawWaitMillis(call.request()));
    }
    if (attempts.stream().noneMatch(one -> one.waits() && one.call().equals(call))) {
      network.preferring(server, () -> submit(call));
    }
  }

  /** Only generated clients have their id as their low, and one request at a time. */
  private long drawWaitMillis(Fact request) {
    boolean mayWait =
        allowsWaits
            && contract.canWait(request.relation())
            && run.setup.clients.isGenerated(request.row().get(0));
    return mayWait ? WAITS_MILLIS.get(random.nextInt(WAITS_MILLIS.size())) : 0;
  }

  /** Ends the wait of the request that a client has given up for the next one. */
  private void cancelWait(Call next) {
    Row row = next.request().row();
    if (attempts.stream()
        .anyMatch(one -> one.waits() && one.call().request().row().get(0).equals(row.get(0)))) {
      released.put(row.get(0), row.get(1));
      router.release((ClientValue) row.get(0), new Columns(row.values()).number(1));
    }
  }

  /** Whether a client has let the service free the answer to a request. */
  boolean isReleased(History.RequestId id) {
    return id.id().compareTo(released.getOrDefault(id.client(), id.id())) < 0;
  }

  private void submit(Call call) {
    Fact request = call.request();
    long waitMillis =
        allowsWaits ? Math.max(0, deadlines.getOrDefault(call, 0L) - run.execution.nowMillis()) : 0;
    Optional<MergedRead> merged =
        ReplyMerger.isNeededBy(run.setup.program, request.relation())
            ? Optional.of(new MergedRead(run, request, transactions))
            : Optional.empty();
    Attempt attempt = new Attempt(call, waitMillis > 0, merged);
    attempts.add(attempt);
    network.observing(
        id -> merged.ifPresent(read -> mergedReads.put(id, read)),
        () -> router.submit(request, waitMillis, outcome -> ended(attempt, outcome)));
  }

  private void ended(Attempt attempt, RowRouter.Outcome outcome) {
    Fact request = attempt.call().request();
    require(attempts.remove(attempt), "the router ends a request twice", request);
    if (!(outcome instanceof RowRouter.Refused)) {
      accepted.add(run.history.id(request).orElseThrow());
    }
    switch (outcome) {
      case RowRouter.Replied(Fact row) -> {
        attempt
            .merged()
            .ifPresentOrElse(
                read -> read.check(row),
                () ->
                    delivered
                        .map(reply ->
                            served.get(new History.RequestId(reply.location(), reply.row().get(0))))
                        .ifPresent(uses -> uses.forEach(use -> stamps.accept(request, use))));
        attempt
            .call()
            .receive(run.history.add(new Message(row.relation(), request.row().get(0), row.row())));
      }
      case RowRouter.Refused() ->
          run.narration.note(() -> "the router refuses " + run.setup.showRequest(request));
      case RowRouter.Unknown() ->
          run.narration.note(() -> "the router gives up " + run.setup.showRequest(request));
    }
  }

  /**
   * A client may rely on a refusal, so the router must not send a request whose attempts it has all
   * refused.
   */
  private void checkSent(Fact request) {
    History.RequestId id = run.history.id(request).orElseThrow();
    require(
        accepted.contains(id)
            || attempts.stream()
                .anyMatch(one -> run.history.id(one.call().request()).equals(Optional.of(id))),
        "the router sends a request that it has refused",
        request);
  }

  /**
   * Records the time of a read in one of the router's sessions. A read that the router has begun
   * after its client's call may belong to any equal merged read.
   */
  void served(StampRecorder.Use use) {
    served.computeIfAbsent(use.id(), _ -> new ArrayList<>()).add(use);
    MergedRead owner = mergedReads.get(use.id());
    List<MergedRead> reads =
        owner != null
            ? List.of(owner)
            : attempts.stream().flatMap(one -> one.merged().stream()).toList();
    network
        .ownRequest(use.id())
        .ifPresent(read -> reads.forEach(merged -> merged.served(read, use)));
  }

  /** Delivers the replies since the last call, and lets the router send what is due. */
  void react(boolean isDisturbed) {
    if (!network.isConnected(isResting())) {
      restart();
    }
    if (network.hasLostServer()) {
      router.linkBroke();
    }
    for (ShardedNetwork.Notice notice : network.receive(isDisturbed, transactions.size())) {
      delivered = Optional.of(notice.reply());
      router.deliver(notice.shard().index(), notice.reply());
    }
    delivered = Optional.empty();
    boolean wasIdle = attempts.isEmpty() && router.unanswered() == 0;
    router.advance(run.execution.nowMillis() - startMillis);
    if (router.unanswered() > window * run.execution.network().shards().size()) {
      throw Violation.ofSafety(
          "router", "the router admits more requests than its window allows", List.of());
    } else if (wasIdle && router.reserved() > 0) {
      throw Violation.ofSafety(
          "router", "the router keeps a reservation after its requests have ended", List.of());
    }
  }

  private void require(boolean condition, String reason, Fact request) {
    if (!condition) {
      throw Violation.ofSafety("router", reason, List.of(run.setup.showRequest(request)));
    }
  }

  private boolean isResting() {
    return transactions.background() >= BACKGROUND_MAX;
  }

  /**
   * Returns what should happen and has not: deliveries, the firings up to a time, and replies to
   * waiters.
   */
  List<String> outstanding(long time) {
    List<String> open = new ArrayList<>(isResting() ? List.of() : transactions.outstanding(time));
    NodeClocks clocks = run.execution.clocks();
    waiters()
        .filter(request ->
            LongStream.of(clocks.slowestMillis(), clocks.correctMillis())
                .noneMatch(now -> transactions.mustWait(ServerTest.withoutLow(request), now)))
        .map(run.setup::showRequest)
        .forEach(open::add);
    return open;
  }

  private Stream<Fact> waiters() {
    return attempts.stream().filter(Attempt::waits).map(one -> one.call().request());
  }

  /** Whether any request can wait. */
  boolean hasWaits() {
    return run.setup.program.requests().stream().map(Request::relation).anyMatch(contract::canWait);
  }

  /** Whether a request waits, and the router has no attempt in flight. */
  boolean isParked(Fact request) {
    return router.unanswered() == 0 && waiters().anyMatch(request::equals);
  }

  /** Ends all waits, and lets no later request wait. */
  void endWaits() {
    allowsWaits = false;
    router.endWaits();
  }
}
