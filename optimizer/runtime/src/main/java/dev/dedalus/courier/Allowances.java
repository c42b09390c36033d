package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Receipt;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The allowances that a courier has put into log entries. Each counts against the free space of its
 * node until the entry is applied or overwritten, and the node has reported again.
 *
 * <p>Couriers do not know of each other's allowances, so each uses only its share. Together, the
 * pools of all couriers are at most the free space.
 */
final class Allowances {
  /**
   * Has its own part of the free space, so that steady deliveries cannot starve a large fan-out.
   */
  enum Pool {
    /** Deliveries and rounds of timers, whose needs are unknown. */
    NEW_WORK,
    /** Parked messages and held timers. */
    RESUMED_WORK
  }

  static final long TURN_MILLIS = 2_000;

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final NodeSpace space;
  private final int couriers;
  private final Map<AccountKey, Account> accounts = new HashMap<>();

  /** Those whose effects the last status of their shard may lack. */
  private final Set<Reservation> unreported = new LinkedHashSet<>();

  private final Map<Pool, Long> multiplyingBytes = new HashMap<>();

  private record AccountKey(int firstShard, Pool pool) {}

  /** The allowances of one pool at one node. */
  private static final class Account {
    long inLogBytes;

    /** The bytes of applied entries, by the number of the first report that reflects them. */
    final Map<Long, Long> appliedBytes = new HashMap<>();

    long unmeasuredBytes(NodeSpace.Report report) {
      appliedBytes.keySet().removeIf(number -> number <= report.number());
      return appliedBytes.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /** The allowances of one delivery or round. */
  final class Reservation {
    private final ShardLink link;
    private final Pool pool;
    private final Account account;
    private final long multiplying;
    private long inLogBytes;
    private boolean hasEnded;

    /** No entry of the reservation has a greater index. */
    private long lastIndex = UNKNOWN;

    private Reservation(ShardLink link, Pool pool, long bytes, long multiplying) {
      this.link = link;
      this.pool = pool;
      this.account = account(space.report(link.shard), pool);
      this.inLogBytes = bytes;
      this.multiplying = multiplying;
    }

    /** Without a positive receipt, the entries can be anywhere up to the next reported tail. */
    void end(Receipt receipt) {
      hasEnded = true;
      if (receipt.isApplied()) {
        lastIndex = receipt.index();
        leaveLog();
        if (multiplying == 0) {
          unreported.remove(this);
        }
      }
    }

    private void leaveLog() {
      if (inLogBytes == 0) {
        return;
      }
      NodeSpace.Report report = space.report(link.shard);
      account.inLogBytes -= inLogBytes;
      account.appliedBytes.merge(report.nextNumber(), inLogBytes, Long::sum);
      inLogBytes = 0;
      if (account.unmeasuredBytes(report) > limitBytes(link, report, pool) / 4) {
        space.refresh(link.shard);
      }
    }
  }

  /**
   * Starts without allowances.
   *
   * @param couriers the number of routers that are couriers at the same time
   */
  Allowances(NodeSpace space, int couriers) {
    this.space = space;
    this.couriers = couriers;
  }

  private Account account(NodeSpace.Report report, Pool pool) {
    return accounts.computeIfAbsent(new AccountKey(report.firstShard(), pool), _ -> new Account());
  }

  /**
   * Any courier delivers to a node, but only those of its own shards resume work there. They take
   * turns with half of the free space, so that one large transaction fits however many they are.
   */
  private long limitBytes(ShardLink link, NodeSpace.Report report, Pool pool) {
    long free = Math.max(0, report.freeBytes());
    int rivals = Math.min(couriers, report.shards());
    return switch (pool) {
      case NEW_WORK -> free / 4 / couriers;
      case RESUMED_WORK -> free / 4 / rivals + (isTurnOf(link, rivals) ? free / 2 : 0);
    };
  }

  /** The second half of a turn is left for the rounds that have begun. */
  private static boolean isTurnOf(ShardLink link, int rivals) {
    long now = link.status.now();
    return rivals == 1
        || (now / TURN_MILLIS % rivals == link.shard % rivals
            && now % TURN_MILLIS < TURN_MILLIS / 2);
  }

  /** Returns the size of a pool at a shard's node. */
  long limitBytes(ShardLink link, Pool pool) {
    return limitBytes(link, space.report(link.shard), pool);
  }

  /** Returns the part of that pool that is not reserved. */
  long availableBytes(ShardLink link, Pool pool) {
    NodeSpace.Report report = space.report(link.shard);
    Account account = account(report, pool);
    return Math.max(
        0, limitBytes(link, report, pool) - account.inLogBytes - account.unmeasuredBytes(report));
  }

  /** Returns the allowances that permit multiplying, and that no status reflects yet. */
  long multiplyingBytes(Pool pool) {
    return multiplyingBytes.getOrDefault(pool, 0L);
  }

  /**
   * Reserves allowances.
   *
   * @param multiplying the part of the bytes whose entries may multiply
   */
  Reservation reserve(ShardLink link, Pool pool, long bytes, long multiplying) {
    Reservation reservation = new Reservation(link, pool, bytes, multiplying);
    reservation.account.inLogBytes += bytes;
    multiplyingBytes.merge(pool, multiplying, Long::sum);
    unreported.add(reservation);
    return reservation;
  }

  /** Releases what the new status of a shard reflects. */
  void reported(ShardLink link) {
    ShardStatus.Flow flow = link.status.flow();
    for (Reservation one : List.copyOf(unreported)) {
      if (one.link.equals(link) && one.hasEnded) {
        one.lastIndex = Math.min(one.lastIndex, flow.tail());
        if (one.lastIndex <= flow.applied()) {
          one.leaveLog();
          multiplyingBytes.merge(one.pool, -one.multiplying, Long::sum);
          unreported.remove(one);
        }
      }
    }
  }
}
