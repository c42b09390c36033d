package dev.dedalus.courier;

import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Carries the messages of a service between its shards, and starts the rounds of its timers
 * (docs/decisions/0075-routers-are-couriers.md). It polls the leaders of all shards, and works for
 * those that choose it.
 */
public final class Courier {
  static final long PERIOD_MILLIS = 250;
  static final long PAUSE_MILLIS = 100;

  private final ServiceContract contract;
  private final ServerLinks servers;
  private final IntPredicate isPreferred;
  private final LongSupplier clock;
  private final List<ShardLink> links;
  private final Optional<FlowControl> flow;
  private final Scheduler scheduler;
  private final Deliveries deliveries;
  private final Stalls stalls;
  private long stallsMillis = Long.MIN_VALUE;
  private boolean isResting;

  /**
   * The place of a router among the routers of a plan. It serves a shard while it runs if the
   * shard's number modulo the count is its own. Otherwise it only replaces a router that is down.
   */
  public record Rank(int number, int count) {
    /** The rank of a plan's only router. */
    public static final Rank ONLY = new Rank(0, 1);
  }

  /** What the retry of a dead letter may do at once. If it needs more, it is parked or held. */
  public record RetryAllowance(long bytes, boolean mayMultiply) {
    /** Allows no growth. */
    public static final RetryAllowance NONE = new RetryAllowance(0, false);
  }

  /** Creates a courier that knows nothing yet. */
  public Courier(
      ServiceContract contract,
      int shards,
      Rank rank,
      ServerLinks servers,
      NodeSpace space,
      LongSupplier clock) {
    this.contract = contract;
    this.servers = servers;
    this.isPreferred = shard -> shard % rank.count() == rank.number();
    this.clock = clock;
    this.links =
        IntStream.range(0, shards).mapToObj(i -> new ShardLink(i, servers, clock)).toList();
    int couriers = Math.min(rank.count(), shards);
    this.flow =
        contract.hasFlowControl()
            ? Optional.of(new FlowControl(contract, links, space, couriers, () -> isResting, clock))
            : Optional.empty();
    this.scheduler = flow.isPresent() ? flow.get() : new Revision5Scheduler(links, space, clock);
    this.deliveries = new Deliveries(links, scheduler, () -> isResting, clock);
    this.stalls = new Stalls(contract, links);
  }

  public ServiceContract contract() {
    return contract;
  }

  /** Returns the last report of a shard. Any thread may call this. */
  public ShardStatus status(int shard) {
    return links.get(shard).status;
  }

  /** Returns the parked messages or the held timers in all shards. Any thread may call this. */
  public long parked(Handler handler) {
    return links.stream().mapToLong(link -> link.status.parked(handler)).sum();
  }

  /** Whether a handler has made no progress for 30 s for lack of memory. Any thread may ask. */
  public boolean isStalled(Handler handler) {
    return stalls.isStalled(handler);
  }

  /** Whether requests that can send messages must wait in all shards. */
  public boolean refusesSenders() {
    return scheduler.refusesSenders();
  }

  /** Returns the number of messages that this courier has seen executed or parked. */
  public long delivered() {
    return deliveries.delivered();
  }

  /** Returns the means to drop parked messages, which revision 5 does not have. */
  public Optional<Purges> purges() {
    return flow.map(one -> one.purges);
  }

  /**
   * Returns the allowance for the retry of one dead letter. It is not reserved, so few of them may
   * be in flight.
   */
  public RetryAllowance retryAllowance(int shard) {
    return flow.map(one ->
            new RetryAllowance(
                one.allowances.availableBytes(links.get(shard), Allowances.Pool.NEW_WORK) / 16,
                !one.refusesSenders()))
        .orElse(RetryAllowance.NONE);
  }

  /** Stops or resumes. A resting courier causes no log entries. */
  public void rest(boolean rests) {
    isResting = rests;
  }

  /** Sends what is due. The period of the calls limits the precision of timers. */
  public void advance() {
    long now = clock.getAsLong();
    for (ShardLink link : links) {
      link.giveUp(now - ShardLink.REPLY_MILLIS_MAX);
      pollIfDue(link);
      deliveries.advance(link);
    }
    scheduler.advance();
    if (now >= stallsMillis && !isResting) {
      stallsMillis = now + PERIOD_MILLIS;
      stalls.update(flow.map(FlowControl::backlog), deliveries.blockedSince(), now);
    }
  }

  /** Handles a reply of a shard's server. */
  public void received(int shard, ToRouter reply) {
    ShardLink link = links.get(shard);
    switch (reply) {
      case ToRouter.Status it -> reported(link, it.term(), it.leader(), ShardStatus.of(it));
      case ToRouter.Revision5.Status it ->
          reported(link, it.term(), it.leader(), ShardStatus.of(it));
      case ToRouter.Mail mail -> deliveries.received(link, (int) mail.target(), mail.letters());
      case ToRouter.Response response -> {
        link.replied(response);
        pollIfDue(link);
      }
      case ToRouter.TimerDue _ -> {
        scheduler.timerDue(link);
        link.pollSoon();
        pollIfDue(link);
      }
      case ToRouter.NotYet _, ToRouter.Notification _ -> {}
    }
  }

  private void pollIfDue(ShardLink link) {
    if (clock.getAsLong() < link.pollMillis) {
      return;
    }
    link.pollMillis = clock.getAsLong() + PERIOD_MILLIS;
    if (!isResting) {
      servers.send(
          link.shard, link.leader.ask(), scheduler.poll(link, isPreferred.test(link.shard)));
    }
  }

  private void reported(ShardLink link, long term, long leader, ShardStatus status) {
    boolean isNewTerm = term != link.leader.term() || link.leader.isLost();
    if (!link.leader.accept(term, leader)) {
      return;
    }
    boolean isNew = isNewTerm || !link.status.isCourier();
    link.status = status;
    if (isNewTerm) {
      deliveries.restart(link);
      link.giveUp(Long.MAX_VALUE);
    }
    scheduler.reported(link);
    deliveries.reported(link, isNew);
    if (status.isCourier() && status.nextDue() > status.now()) {
      long dueMillis = Math.min(status.nextDue() - status.now(), PERIOD_MILLIS);
      link.pollMillis = Math.min(link.pollMillis, clock.getAsLong() + dueMillis);
    }
  }
}
