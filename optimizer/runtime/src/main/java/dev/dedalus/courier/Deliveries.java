package dev.dedalus.courier;

import dev.dedalus.function.SlotFunction;
import dev.dedalus.semantics.contract.ToRouter.Letter;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.Cursor;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Collects, delivers and acknowledges the messages between shards. Each pair of shards has at most
 * one delivery in flight. The courier keeps no copy: after a loss, it collects the messages again.
 */
final class Deliveries {
  /** No further delivery leaves while those in flight have this size. */
  static final long IN_FLIGHT_BYTES_MAX = 8L << 20;

  private static final int LETTERS_MAX = 4_096;
  private static final long RENEWAL_MILLIS = 1_000;

  /**
   * Includes the wait behind requests. With less, deliveries would shrink under load, and the
   * outboxes would grow.
   */
  private static final long DELIVERY_MILLIS = 2_000;

  private final List<ShardLink> links;
  private final Scheduler scheduler;
  private final BooleanSupplier isResting;
  private final LongSupplier clock;
  private final List<List<Route>> routes = new ArrayList<>();
  private final BitSet hasNewCursors = new BitSet();
  private long inFlightBytes;
  private long delivered;

  /** The messages from one shard to another. */
  private static final class Route {
    final ShardLink source;
    final ShardLink target;
    final BatchSize size = new BatchSize(LETTERS_MAX, DELIVERY_MILLIS);

    /** All messages up to this number have been executed or parked. */
    long cursor;

    /** The incarnation of the source to which the cursor belongs. */
    long founded;

    boolean isBusy;
    long renewMillis;
    long resumeMillis = Long.MAX_VALUE;

    Optional<Blockage> blockage = Optional.empty();

    Route(ShardLink source, ShardLink target) {
      this.source = source;
      this.target = target;
    }
  }

  /** The first and the latest of the attempts in a row that have found no room for a letter. */
  private record Blockage(long tag, long firstMillis, long latestMillis) {}

  Deliveries(
      List<ShardLink> links, Scheduler scheduler, BooleanSupplier isResting, LongSupplier clock) {
    this.links = links;
    this.scheduler = scheduler;
    this.isResting = isResting;
    this.clock = clock;
    for (ShardLink source : links) {
      routes.add(links.stream().map(target -> new Route(source, target)).toList());
    }
  }

  long delivered() {
    return delivered;
  }

  /** Returns the time since which a letter has found no room, by the tag of its channel. */
  Map<Long, Long> blockedSince() {
    Map<Long, Long> since = new HashMap<>();
    long recent = clock.getAsLong() - 2 * ShardLink.REPLY_MILLIS_MAX;
    for (List<Route> ofSource : routes) {
      for (Route route : ofSource) {
        // Without further attempts, another router has taken over, or a shard is down.
        route.blockage = route.blockage.filter(one -> one.latestMillis() >= recent);
        route.blockage.ifPresent(one -> since.merge(one.tag(), one.firstMillis(), Math::min));
      }
    }
    return since;
  }

  void advance(ShardLink source) {
    if (hasNewCursors.get(source.shard)) {
      acknowledge(source);
    }
    long now = clock.getAsLong();
    for (Route route : routes.get(source.shard)) {
      if (now >= route.resumeMillis) {
        collect(route);
      }
    }
  }

  /** Forgets the cursors of a shard that has a new leader. */
  void restart(ShardLink source) {
    routes.get(source.shard).forEach(route -> route.cursor = 0);
  }

  /**
   * Handles a new status of a shard. Any message of the protocol may have been lost.
   *
   * @param isNew whether the last status had another leader or another courier
   */
  void reported(ShardLink source, boolean isNew) {
    ShardStatus status = source.status;
    if (status.isCourier() && (isNew || status.messageAgeMillis() >= RENEWAL_MILLIS)) {
      hasNewCursors.set(source.shard);
      long now = clock.getAsLong();
      routes.get(source.shard).stream()
          .filter(route -> isNew || now >= route.renewMillis)
          .forEach(this::collect);
    }
  }

  private boolean canSendTo(ShardLink target) {
    return !isResting.getAsBoolean()
        && inFlightBytes < IN_FLIGHT_BYTES_MAX
        && !target.leader.isLost()
        && scheduler.mayDeliverTo(target);
  }

  private void collect(Route route) {
    route.resumeMillis = Long.MAX_VALUE;
    if (route.isBusy || !route.source.status.isCourier()) {
      return;
    }
    if (canSendTo(route.target)) {
      long now = clock.getAsLong();
      // A route that has long had no room asks for one letter, because the courier keeps no copy.
      boolean isStuck =
          route.blockage.filter(one -> now - one.firstMillis() > RENEWAL_MILLIS).isPresent();
      route.renewMillis = now + RENEWAL_MILLIS;
      route.source.send(
          new ToServer.CollectMail(
              route.target.shard, route.cursor, isStuck ? 1 : route.size.get(), route.founded));
    } else {
      pause(route);
    }
  }

  private void pause(Route route) {
    route.resumeMillis = clock.getAsLong() + Courier.PAUSE_MILLIS;
  }

  /** The mail follows some message that was executed, so it leaves out none that was not. */
  void received(ShardLink source, int target, List<Letter> mail) {
    Route route = routes.get(source.shard).get(target);
    long founded = mail.getFirst().source() / SlotFunction.SLOTS;
    if (!route.isBusy && founded != route.founded) {
      route.founded = founded;
      route.cursor = 0;
    }
    List<Letter> letters = mail.stream().filter(letter -> letter.number() > route.cursor).toList();
    if (route.isBusy || letters.isEmpty() || !canSendTo(route.target)) {
      collect(route);
      return;
    }
    scheduler
        .admit(source, links.get(target), letters)
        .ifPresentOrElse(
            admission -> deliver(route, letters.subList(0, admission.letters()), admission),
            () -> {
              block(route, letters.getFirst().tag());
              pause(route);
            });
  }

  private void block(Route route, long tag) {
    long now = clock.getAsLong();
    route.blockage =
        Optional.of(new Blockage(tag, route.blockage.map(Blockage::firstMillis).orElse(now), now));
  }

  private void deliver(Route route, List<Letter> letters, Scheduler.Admission admission) {
    long bytes =
        letters.stream()
            .mapToLong(one -> LetterMemory.REPORTED_OVERHEAD + one.fields().array().length)
            .sum();
    long last = letters.getLast().number();
    long firstTag = letters.getFirst().tag();
    int count = letters.size();
    long sentMillis = clock.getAsLong();
    Consumer<Receipt> ended = admission.ended();
    route.isBusy = true;
    inFlightBytes += bytes;
    route.target.call(
        admission.message(),
        Receipt.class,
        reply -> {
          Receipt receipt = reply.orElse(ShardLink.LOST);
          ended.accept(receipt);
          route.isBusy = false;
          inFlightBytes -= bytes;
          route.size.took(
              receipt.isApplied() ? clock.getAsLong() - sentMillis : Long.MAX_VALUE, count);
          if (receipt.isApplied()) {
            executed(route, last, count);
          } else {
            failed(route, firstTag, reply.isPresent());
          }
        });
  }

  private void executed(Route route, long last, int count) {
    delivered += count;
    route.cursor = last;
    route.blockage = Optional.empty();
    hasNewCursors.set(route.source.shard);
    collect(route);
  }

  /** A leader that lacks memory for a transaction cancels the delivery. */
  private void failed(Route route, long firstTag, boolean isRefused) {
    if (isRefused) {
      block(route, firstTag);
    }
    pause(route);
  }

  private void acknowledge(ShardLink source) {
    if (isResting.getAsBoolean()) {
      return;
    }
    hasNewCursors.clear(source.shard);
    List<Cursor> cursors =
        routes.get(source.shard).stream()
            .filter(route -> route.cursor > 0)
            .map(route -> new Cursor(route.target.shard, route.cursor, route.founded))
            .toList();
    if (!cursors.isEmpty()) {
      source.send(new ToServer.Acknowledge(cursors));
    }
  }
}
