package dev.dedalus.courier;

import dev.dedalus.function.SlotFunction;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.RouterProtocol;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Carries the messages of a service between its shards, and starts the rounds of its timers
 * (docs/decisions/0075-routers-are-couriers.md). Each pair of shards has at most one delivery in
 * flight. The courier keeps no copy: after a loss, it collects the messages again.
 */
public final class Courier {
  static final long PERIOD_MILLIS = 250;
  static final long RECEIPT_MILLIS_MAX = 5_000;
  static final long PAUSE_MILLIS = 100;

  /** No further delivery leaves while those in flight have this size. */
  static final long IN_FLIGHT_BYTES_MAX = 8L << 20;

  /**
   * What the shards may still receive while their storage quota is exceeded. Up to 16 of them
   * divide it.
   */
  static final long RESERVE_BYTES = 16L << 20;

  private static final int ENTRY_BYTES = 256;
  private static final int DELIVERY_LETTERS_MAX = 4_096;
  private static final int ROUND_TIMERS_MAX = 512;
  private static final long ROUND_MILLIS = 125;
  private static final long RENEWAL_MILLIS = 1_000;

  /**
   * Includes the wait behind requests. With less, deliveries would shrink under load, and the
   * outboxes would grow.
   */
  private static final long DELIVERY_MILLIS = 2_000;

  private final ServerLinks links;
  private final IntPredicate isPreferred;
  private final IntPredicate isOverQuota;
  private final LongSupplier clock;
  private final List<ShardState> states;
  private final Map<Long, Delivery> deliveries = new LinkedHashMap<>();
  private long lastId;
  private long inFlightBytes;
  private long delivered;
  private boolean isResting;

  private static final class ShardState {
    final int shard;
    final LeaderContact leader = new LeaderContact();
    final BatchSize firings = new BatchSize(ROUND_TIMERS_MAX, ROUND_MILLIS);
    final List<Route> routes = new ArrayList<>();
    volatile ShardStatus status = ShardStatus.UNKNOWN;
    long pollMillis;

    long roundMillis = -1;
    long usedReserveBytes;
    boolean hasNewCursors;

    ShardState(int shard) {
      this.shard = shard;
    }
  }

  /** The messages from one shard to another. */
  private static final class Route {
    final ShardState source;
    final ShardState target;
    final BatchSize size = new BatchSize(DELIVERY_LETTERS_MAX, DELIVERY_MILLIS);

    /** All messages up to this number have been executed. */
    long cursor;

    /** The incarnation of the source to which the cursor belongs. */
    long founded;

    boolean isBusy;
    long renewMillis;
    long resumeMillis = Long.MAX_VALUE;

    Route(ShardState source, ShardState target) {
      this.source = source;
      this.target = target;
    }
  }

  private record Delivery(Route route, long last, int letters, long bytes, long sentMillis) {}

  /**
   * Creates a courier that knows nothing yet.
   *
   * @param isPreferred whether this router should serve a shard while it runs. Otherwise it only
   *     stands in.
   */
  public Courier(
      int shards,
      ServerLinks links,
      IntPredicate isPreferred,
      IntPredicate isOverQuota,
      LongSupplier clock) {
    this.links = links;
    this.isPreferred = isPreferred;
    this.isOverQuota = isOverQuota;
    this.clock = clock;
    this.states = IntStream.range(0, shards).mapToObj(ShardState::new).toList();
    states.forEach(
        source -> states.forEach(target -> source.routes.add(new Route(source, target))));
  }

  /** Whether a program has channels or timers. */
  public static boolean isNeededBy(CheckedProgram program) {
    return !RouterProtocol.facts(program, RouterProtocol.HANDLER).isEmpty();
  }

  /** Returns the last report of a shard. Any thread may call this. */
  public ShardStatus status(int shard) {
    return states.get(shard).status;
  }

  /** Returns the number of messages whose execution this courier has seen. */
  public long delivered() {
    return delivered;
  }

  /** Stops or resumes. A resting courier causes no log entries. */
  public void rest(boolean rests) {
    isResting = rests;
  }

  /** Sends what is due. The period of the calls limits the precision of timers. */
  public void advance() {
    long now = clock.getAsLong();
    giveUp(delivery -> now - delivery.sentMillis() >= RECEIPT_MILLIS_MAX);
    for (ShardState state : states) {
      if (now >= state.pollMillis) {
        poll(state);
      }
      if (state.hasNewCursors) {
        acknowledge(state);
      }
      state.routes.stream().filter(route -> now >= route.resumeMillis).forEach(this::collect);
    }
  }

  /** Handles a reply of a shard's server. */
  public void received(int shard, String reply, Row row) {
    ShardState state = states.get(shard);
    Columns columns = new Columns(row.values());
    switch (reply) {
      case RouterProtocol.STATUS -> reported(state, columns);
      case RouterProtocol.MAIL ->
          deliver(state.routes.get((int) columns.number(0)), columns.tuples(1));
      case RouterProtocol.RECEIPT -> receipt(columns.number(0), columns.flag(1));
      case RouterProtocol.TIMER_DUE -> {
        endRound(state);
        poll(state);
      }
      default -> {}
    }
  }

  private void poll(ShardState state) {
    state.pollMillis = clock.getAsLong() + PERIOD_MILLIS;
    if (!isResting) {
      links.send(
          state.shard,
          state.leader.ask(),
          RouterProtocol.POLL_STATUS,
          List.of(
              Value.of(isPreferred.test(state.shard)),
              Value.of(hasRoom(state) ? state.firings.get() : 0)));
    }
  }

  private void reported(ShardState state, Columns row) {
    boolean isNewTerm = row.number(0) != state.leader.term() || state.leader.isLost();
    if (!state.leader.accept(row.number(0), row.number(1))) {
      return;
    }
    long now = clock.getAsLong();
    ShardStatus status = ShardStatus.of(row);
    boolean isNew = isNewTerm || !state.status.isCourier();
    state.status = status;
    if (isNewTerm) {
      state.routes.forEach(route -> route.cursor = 0);
      giveUp(delivery -> delivery.route().target.equals(state));
    }
    if (!status.isCourier()) {
      return;
    }
    // Any message of the protocol may have been lost.
    if (isNew || status.messageAgeMillis() >= RENEWAL_MILLIS) {
      state.hasNewCursors = true;
      state.routes.stream()
          .filter(route -> isNew || now >= route.renewMillis)
          .forEach(this::collect);
    }
    if (!status.isFiring()) {
      state.roundMillis = -1;
    } else if (state.roundMillis < 0) {
      state.roundMillis = now;
      state.usedReserveBytes += (long) ENTRY_BYTES * state.firings.get();
    }
    if (status.nextDue() > status.now()) {
      state.pollMillis =
          Math.min(
              state.pollMillis, now + Math.min(status.nextDue() - status.now(), PERIOD_MILLIS));
    }
  }

  private void endRound(ShardState state) {
    if (state.roundMillis >= 0) {
      boolean isBehind = state.status.timerDelayMillis() > PERIOD_MILLIS;
      state.firings.took(clock.getAsLong() - state.roundMillis, isBehind ? state.firings.get() : 1);
      state.roundMillis = -1;
    }
  }

  private boolean hasRoom(ShardState state) {
    if (!isOverQuota.test(state.shard)) {
      state.usedReserveBytes = 0;
    }
    return state.usedReserveBytes < RESERVE_BYTES / Math.min(states.size(), 16);
  }

  private boolean canSendTo(ShardState target) {
    return !isResting
        && inFlightBytes < IN_FLIGHT_BYTES_MAX
        && hasRoom(target)
        && !target.status.isStopped()
        && !target.leader.isLost();
  }

  private void collect(Route route) {
    route.resumeMillis = Long.MAX_VALUE;
    if (route.isBusy || !route.source.status.isCourier()) {
      return;
    }
    if (canSendTo(route.target)) {
      route.renewMillis = clock.getAsLong() + RENEWAL_MILLIS;
      send(
          route.source,
          RouterProtocol.COLLECT,
          Value.of(route.target.shard),
          Value.of(route.cursor),
          Value.of(route.size.get()),
          Value.of(route.founded));
    } else {
      pause(route);
    }
  }

  private void pause(Route route) {
    route.resumeMillis = clock.getAsLong() + PAUSE_MILLIS;
  }

  /** The mail follows some message that was executed, so it leaves out none that was not. */
  private void deliver(Route route, List<Columns> mail) {
    long founded = mail.getFirst().number(1) / SlotFunction.SLOTS;
    if (!route.isBusy && founded != route.founded) {
      route.founded = founded;
      route.cursor = 0;
    }
    List<Columns> letters =
        mail.stream().filter(letter -> letter.number(0) > route.cursor).toList();
    if (route.isBusy || letters.isEmpty() || !canSendTo(route.target)) {
      collect(route);
      return;
    }
    long bytes = letters.stream().mapToLong(letter -> ENTRY_BYTES + letter.bytes(3).length).sum();
    route.isBusy = true;
    inFlightBytes += bytes;
    deliveries.put(
        ++lastId,
        new Delivery(route, letters.getLast().number(0), letters.size(), bytes, clock.getAsLong()));
    send(
        route.target,
        RouterProtocol.DELIVER,
        Value.of(lastId),
        new Value.SetValue(
            letters.stream()
                .<Value>map(letter -> new Value.TupleValue(letter.values().subList(0, 4)))
                .toList()));
  }

  private void giveUp(Predicate<Delivery> isLost) {
    deliveries.entrySet().stream()
        .filter(one -> isLost.test(one.getValue()))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(id -> receipt(id, false));
  }

  private void receipt(long id, boolean isExecuted) {
    Delivery delivery = deliveries.remove(id);
    if (delivery == null) {
      return;
    }
    Route route = delivery.route();
    route.isBusy = false;
    inFlightBytes -= delivery.bytes();
    route.size.took(
        isExecuted ? clock.getAsLong() - delivery.sentMillis() : Long.MAX_VALUE,
        delivery.letters());
    if (isExecuted) {
      delivered += delivery.letters();
      route.cursor = delivery.last();
      route.source.hasNewCursors = true;
      route.target.usedReserveBytes += delivery.bytes();
      collect(route);
    } else {
      pause(route);
    }
  }

  private void acknowledge(ShardState state) {
    List<Value> cursors =
        state.routes.stream()
            .filter(route -> route.cursor > 0)
            .<Value>map(route ->
                new Value.TupleValue(
                    List.of(
                        Value.of(route.target.shard),
                        Value.of(route.cursor),
                        Value.of(route.founded))))
            .toList();
    state.hasNewCursors = isResting;
    if (!isResting && !cursors.isEmpty()) {
      send(state, RouterProtocol.ACKNOWLEDGE, new Value.SetValue(cursors));
    }
  }

  private void send(ShardState state, String channel, Value... columns) {
    links.send(state.shard, state.leader.server(), channel, List.of(columns));
  }
}
