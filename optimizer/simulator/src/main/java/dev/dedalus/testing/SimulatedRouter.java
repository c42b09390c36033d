package dev.dedalus.testing;

import dev.dedalus.courier.Courier;
import dev.dedalus.courier.Low;
import dev.dedalus.courier.NodeSpace;
import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.courier.ServerLinks;
import dev.dedalus.courier.WaitScheduler;
import dev.dedalus.evaluate.Message;
import dev.dedalus.placement.Shard;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToRouter.Notification;
import dev.dedalus.simulation.network.ShardedNetwork;
import dev.dedalus.simulation.network.SimulatedNetwork;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Runs a router's {@link Courier}, {@link WaitScheduler} and {@link ReplyMerger} in a test of a
 * service. It reacts after each action, and resends a request when its client does. A split
 * replaces it, as a migration does. It has no admission, and refuses no request
 * (docs/decisions/0075-routers-are-couriers.md).
 */
final class SimulatedRouter {
  private static final String NOT_YET = RouterProtocol.name(ToRouter.NotYet.class);

  /** After this many messages and firings, the courier rests, because periodic work never ends. */
  static final int BACKGROUND_MAX = 150;

  /** The waits of the generated clients. The longest lasts until the faults have stopped. */
  private static final List<Long> WAITS_MILLIS =
      List.of(0L, 20L, 20L, 300L, 2_000L, 1_000_000_000L, 1_000_000_000L);

  private static final int LOST_ONE_IN = 12;
  private static final int FIRST_FIELD = 3;

  /** While faults last, some runs vary the free space among these, so that messages are parked. */
  private static final List<Long> FREE_BYTES = List.of(0L, 0L, 600L, 6_000L, 40_000L, 1_000_000L);

  private static final int SPACE_CHANGES_ONE_IN = 100;

  private final Execution run;
  private final CheckedProgram program;
  private final ServiceContract contract;
  private final Transactions transactions;
  private final SplittableRandom random;
  private final Map<Fact, Long> deadlines = new LinkedHashMap<>();
  private final Map<History.RequestId, Sent> attempts = new LinkedHashMap<>();
  private final Map<History.RequestId, MergedRead> reads = new LinkedHashMap<>();
  private final Set<Fact> known = new HashSet<>();
  private List<SimulatedNetwork> networks;
  private Optional<Courier> courier;
  private WaitScheduler<Fact> scheduler;

  /**
   * The last attempt of each client's command that had to wait. The network delivers it again
   * later.
   */
  private final Map<Value, Fact> duplicates = new LinkedHashMap<>();

  private final boolean isShortOfSpace;
  private long freeBytes = Long.MAX_VALUE;
  private int duplicatedAt;
  private long lastNumber;
  private boolean allowsWaits = true;

  private record Sent(WaitScheduler<Fact>.Attempt attempt, Fact request) {}

  SimulatedRouter(Execution run, Transactions transactions) {
    this.run = run;
    this.program = run.setup.program;
    this.contract = ServiceContract.of(program);
    this.transactions = transactions;
    this.random = new SplittableRandom(run.seed);
    this.isShortOfSpace = contract.hasFlowControl() && random.nextBoolean();
    start();
  }

  private void start() {
    networks = run.cluster.network().networks();
    ServerLinks links = ShardedNetwork.links(program, networks::get);
    courier =
        Optional.of(contract)
            .filter(ServiceContract::needsCourier)
            .map(_ ->
                new Courier(
                    contract,
                    networks.size(),
                    Courier.Rank.ONLY,
                    links,
                    this::space,
                    run.cluster::nowMillis));
    scheduler =
        new WaitScheduler<>(
            contract, networks.size(), links, run.cluster::nowMillis, this::attempt);
    attempts.clear();
    reads.clear();
    deadlines.keySet().forEach(this::await);
  }

  private NodeSpace.Report space(int shard) {
    NodeSpace.Report ample = NodeSpace.UNLIMITED.report(shard);
    return new NodeSpace.Report(
        shard, 1, Math.min(freeBytes, ample.freeBytes()), ample.number(), ample.nextNumber());
  }

  /** Takes a request or its retry, or returns false if it goes to the servers as it is. */
  boolean take(Fact request, NodeValue server) {
    boolean isNew = known.add(request);
    if (isNew) {
      deadlines.keySet().stream()
          .filter(one -> one.row().get(0).equals(request.row().get(0)))
          .toList()
          .forEach(this::cancel);
    }
    if (ReplyMerger.isNeededBy(program, request.relation())) {
      askAll(request, server);
      return true;
    }
    // Only generated clients have their id as their low, and one request at a time.
    boolean mayWait =
        isNew
            && allowsWaits
            && contract.canWait(request.relation())
            && run.setup.clients.isGenerated(request.row().get(0));
    long millis = mayWait ? WAITS_MILLIS.get(random.nextInt(WAITS_MILLIS.size())) : 0;
    if (millis > 0) {
      deadlines.put(request, run.cluster.nowMillis() + millis);
      await(request);
    } else {
      attempts.values().stream()
          .filter(sent -> sent.attempt().waiters().contains(request))
          .forEach(sent -> submit(sent.request(), server));
    }
    return deadlines.containsKey(request);
  }

  private void cancel(Fact request) {
    deadlines.remove(request);
    scheduler.remove(request);
  }

  private void await(Fact request) {
    int shard =
        ShardedNetwork.key(program, request.relation(), columns(request))
            .map(key -> Shard.ofKey(key, networks.size()).index())
            .orElse(0);
    scheduler.add(
        request,
        new Fact(request.relation(), request.row().slice(FIRST_FIELD, request.row().arity())),
        shard,
        Objects.requireNonNull(deadlines.get(request)) - run.cluster.nowMillis());
  }

  private void attempt(WaitScheduler<Fact>.Attempt attempt) {
    Fact request = attempt.waiters().getFirst();
    Fact own = contract.isRead(request.relation()) ? inOwnSession(request) : request;
    Fact sent =
        attempt.isLast()
            ? own
            : with(own, 2, Value.of(new Low.WaitAttempt(++lastNumber).encoded()));
    attempts.put(id(sent), new Sent(attempt, sent));
    run.narration.note(() ->
        "the router tries "
            + run.history.showRequest(request)
            + (attempt.isLast() ? " at the end of its wait" : ", which may wait"));
    submit(sent, anyServer(sent));
  }

  private NodeValue anyServer(Fact request) {
    return run.history
        .receiver(request.relation(), random.nextInt(run.setup.nodes.size()))
        .orElseThrow();
  }

  private void askAll(Fact request, NodeValue server) {
    History.RequestId id =
        reads.entrySet().stream()
            .filter(read -> read.getValue().request.equals(request))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElseGet(() -> id(inOwnSession(request)));
    reads.computeIfAbsent(id, _ -> new MergedRead(run, request, transactions));
    networks.forEach(shard ->
        shard.submit((ClientValue) id.client(), request.relation(), columns(request), server));
  }

  private void submit(Fact request, NodeValue server) {
    run.cluster
        .network()
        .submit((ClientValue) request.row().get(0), request.relation(), columns(request), server);
  }

  /**
   * Records the time of a read in one of the router's sessions, and returns the clients' requests
   * that it serves.
   */
  List<Fact> served(StampRecorder.Use use) {
    Optional.ofNullable(reads.get(use.id())).ifPresent(read -> read.served(use));
    return Optional.ofNullable(attempts.get(use.id()))
        .map(sent -> sent.attempt().waiters())
        .orElse(List.of());
  }

  /** Handles the replies since the last call, and sends what is due. */
  void react(boolean isDisturbed) {
    if (!isDisturbed) {
      freeBytes = Long.MAX_VALUE;
    } else if (isShortOfSpace && random.nextInt(SPACE_CHANGES_ONE_IN) == 0) {
      freeBytes = FREE_BYTES.get(random.nextInt(FREE_BYTES.size()));
    }
    if (!networks.equals(run.cluster.network().networks())) {
      start();
    }
    courier.ifPresent(one -> one.rest(isResting()));
    for (ShardedNetwork.Notice notice : run.cluster.network().takeNotices()) {
      if (!isDisturbed || random.nextInt(LOST_ONE_IN) > 0) {
        received(notice.shard(), notice.reply());
      }
    }
    deadlines.keySet().stream()
        .filter(request -> run.history.replyCount(request) > 0)
        .toList()
        .forEach(this::cancel);
    attempts
        .values()
        .removeIf(
            sent -> sent.attempt().waiters().isEmpty() && sent.attempt().finished().isEmpty());
    if (duplicatedAt < transactions.size()) {
      duplicatedAt = transactions.size();
      List<Fact> late =
          duplicates.values().stream()
              .filter(attempt -> run.history.replyCount(attempt) > 0 && random.nextBoolean())
              .toList();
      late.forEach(attempt -> submit(attempt, anyServer(attempt)));
      duplicates.values().removeIf(attempt -> late.contains(attempt) && random.nextBoolean());
    }
    scheduler.advance();
    courier.ifPresent(Courier::advance);
  }

  private void received(Shard shard, Message reply) {
    if (!RouterProtocol.isReply(reply.relation()) || reply.relation().equals(NOT_YET)) {
      answered(
          shard,
          new History.RequestId(reply.location(), reply.row().get(0)),
          new Fact(reply.relation(), reply.row()));
      return;
    }
    switch (RouterProtocol.read(contract, reply.relation(), reply.row())) {
      case Notification notification -> scheduler.received(shard.index(), notification);
      case ToRouter other -> courier.orElseThrow().received(shard.index(), other);
    }
  }

  private void answered(Shard shard, History.RequestId id, Fact reply) {
    MergedRead read = reads.get(id);
    Sent sent = attempts.get(id);
    if (read != null) {
      read.add(shard, reply)
          .ifPresent(merged -> {
            reads.remove(id);
            answer(read.request, merged);
          });
    } else if (sent != null && !reply.relation().equals(NOT_YET)) {
      sent.attempt().waiters().forEach(request -> answer(request, reply));
    } else if (sent != null && sent.request().row().get(2).equals(reply.row().get(1))) {
      attempts.remove(id);
      sent.attempt().mustWait();
      if (!contract.isRead(sent.request().relation())) {
        duplicates.put(id.client(), sent.request());
      }
    }
  }

  private void answer(Fact request, Fact reply) {
    run.history.add(
        new Message(
            reply.relation(), request.row().get(0), with(reply, 0, request.row().get(1)).row()));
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
    deadlines.keySet().stream()
        .filter(request ->
            LongStream.of(
                    run.cluster.clocks().slowestMillis(), run.cluster.clocks().correctMillis())
                .noneMatch(now -> transactions.mustWait(ServerTest.withoutLow(request), now)))
        .map(run.history::showRequest)
        .forEach(open::add);
    return open;
  }

  /** Whether any request can wait. */
  boolean hasWaits() {
    return program.requests().stream().map(Request::relation).anyMatch(contract::canWait);
  }

  boolean isParked(Fact request) {
    return scheduler.isParked(request);
  }

  /** Ends all waits, and lets no later request wait. */
  void endWaits() {
    allowsWaits = false;
    deadlines.keySet().forEach(scheduler::expire);
  }

  private Fact inOwnSession(Fact request) {
    return with(request, 0, new ClientValue(ShardedNetwork.ROUTER, ++lastNumber));
  }

  private static History.RequestId id(Fact request) {
    return new History.RequestId(request.row().get(0), request.row().get(1));
  }

  private static List<Value> columns(Fact request) {
    return request.row().slice(1, request.row().arity()).values();
  }

  private static Fact with(Fact fact, int column, Value value) {
    List<Value> values = new ArrayList<>(fact.row().values());
    values.set(column, value);
    return new Fact(fact.relation(), Row.of(values));
  }
}
