package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Letter;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.Revision5;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Schedules the messages and timers of library revision 5, whose entries have no allowances. A poll
 * starts a round of timers. Beyond the quota, a shard gets work until its nodes have grown by the
 * reserve.
 */
final class Revision5Scheduler implements Scheduler {
  private final NodeSpace space;
  private final LongSupplier clock;
  private final List<ShardState> states;

  private static final class ShardState {
    final BatchSize firings = TimerRounds.newBatchSize();
    long roundMillis = -1;

    /** The free bytes at which the reserve is used up. */
    long floorBytes;

    boolean isOverQuota;
  }

  Revision5Scheduler(List<ShardLink> links, NodeSpace space, LongSupplier clock) {
    this.space = space;
    this.clock = clock;
    this.states = links.stream().map(_ -> new ShardState()).toList();
  }

  /** A node that is found beyond its reserve still gets one, so that timers can delete rows. */
  private boolean hasRoom(ShardLink link) {
    ShardState state = states.get(link.shard);
    long free = space.report(link.shard).freeBytes();
    if (!state.isOverQuota) {
      state.floorBytes = free > 0 ? 0 : free - space.reserveBytes();
    }
    state.isOverQuota = free <= space.reserveBytes();
    return free > state.floorBytes;
  }

  @Override
  public ToServer poll(ShardLink link, boolean isPreferred) {
    return new Revision5.PollStatus(
        isPreferred, hasRoom(link) ? states.get(link.shard).firings.get() : 0);
  }

  @Override
  public void reported(ShardLink link) {
    ShardState state = states.get(link.shard);
    if (!link.status.isCourier() || !link.status.revision5().isFiring()) {
      state.roundMillis = -1;
    } else if (state.roundMillis < 0) {
      state.roundMillis = clock.getAsLong();
    }
  }

  @Override
  public void timerDue(ShardLink link) {
    ShardState state = states.get(link.shard);
    if (state.roundMillis >= 0) {
      boolean isBehind = link.status.timerDelayMillis() > Courier.PERIOD_MILLIS;
      state.firings.took(clock.getAsLong() - state.roundMillis, isBehind ? state.firings.get() : 1);
      state.roundMillis = -1;
    }
  }

  @Override
  public void advance() {}

  @Override
  public boolean mayDeliverTo(ShardLink target) {
    return !target.status.revision5().isStopped();
  }

  @Override
  public Optional<Admission> admit(ShardLink source, ShardLink target, List<Letter> letters) {
    if (!hasRoom(target)) {
      return Optional.empty();
    }
    List<Revision5.Message> messages =
        letters.stream()
            .map(one -> new Revision5.Message(one.number(), one.source(), one.tag(), one.fields()))
            .toList();
    return Optional.of(
        new Admission(letters.size(), id -> new Revision5.Deliver(id, messages), _ -> {}));
  }

  @Override
  public boolean refusesSenders() {
    return false;
  }
}
