package dev.dedalus.courier;

import dev.dedalus.courier.Allowances.Pool;
import dev.dedalus.semantics.contract.Handler;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Letter;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.semantics.contract.ToServer.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Bounds the memory that messages and timers take (docs/decisions/0093-receivers-park-messages.md).
 * Each of their log entries has an <em>allowance</em> for its net growth, and says whether it may
 * <em>multiply</em>. A transaction that needs more has no effect, and waits for {@link
 * ParkedRounds}.
 */
final class FlowControl implements Scheduler {
  /** The usual bounds of the allowance of a transaction whose need is unknown. */
  static final long ALLOWANCE_BYTES_MIN = 2 << 10;

  static final long ALLOWANCE_BYTES_MAX = 64 << 10;

  private static final long OVERDRAFT_BYTES_MAX = 1 << 20;

  final ServiceContract contract;
  final Allowances allowances;
  final Purges purges;

  private final List<ShardLink> links;
  private final NodeSpace space;
  private final BooleanSupplier isResting;
  private final List<TimerRounds> timers;
  private final List<ParkedRounds> parked;
  private Backlog backlog;
  private Optional<Overdraft> overdraft = Optional.empty();

  /** A delivery without credit, whose letters are still stored at their source too. */
  private record Overdraft(ShardLink source, long target, long lastNumber, long term) {
    boolean isRepaid() {
      return source.leader.term() != term
          || source.status.flow().firstLetters().getOrDefault(target, Long.MAX_VALUE) > lastNumber;
    }
  }

  FlowControl(
      ServiceContract contract,
      List<ShardLink> links,
      NodeSpace space,
      int couriers,
      BooleanSupplier isResting,
      LongSupplier clock) {
    this.contract = contract;
    this.links = links;
    this.space = space;
    this.isResting = isResting;
    this.allowances = new Allowances(space, couriers);
    this.purges = new Purges(links, clock, isResting);
    this.backlog = Backlog.of(links, space, contract);
    this.timers = links.stream().map(link -> new TimerRounds(link, this, clock)).toList();
    this.parked = links.stream().map(link -> new ParkedRounds(link, this, clock)).toList();
  }

  Backlog backlog() {
    return backlog;
  }

  /**
   * Whether a transaction may multiply.
   *
   * @param grantedBytes the multiplying allowances that precede it in its delivery or round
   */
  boolean permits(int stage, long grantedBytes, long allowanceBytes) {
    long inFlight =
        allowances.multiplyingBytes(Pool.NEW_WORK) + allowances.multiplyingBytes(Pool.RESUMED_WORK);
    return backlog.permits(stage, inFlight + grantedBytes, allowanceBytes);
  }

  /**
   * Returns how much more may multiply without being known to need it. These allowances are mostly
   * unused, so they must leave room for those of parked messages.
   */
  long speculativeBytes() {
    return Math.max(0, backlog.spaceBytes() / 32 - allowances.multiplyingBytes(Pool.NEW_WORK));
  }

  @Override
  public ToServer poll(ShardLink link, boolean isPreferred) {
    return new ToServer.PollStatus(isPreferred, purges.isActive());
  }

  @Override
  public void reported(ShardLink link) {
    allowances.reported(link);
    backlog = Backlog.of(links, space, contract);
    overdraft = overdraft.filter(one -> !one.isRepaid());
    timers.get(link.shard).reported();
    parked.get(link.shard).reported();
    startRounds(link);
  }

  @Override
  public void timerDue(ShardLink link) {}

  @Override
  public void advance() {
    backlog = Backlog.of(links, space, contract);
    purges.advance();
    links.forEach(this::startRounds);
  }

  private void startRounds(ShardLink link) {
    if (link.status.isCourier() && !link.leader.isLost() && !isResting.getAsBoolean()) {
      timers.get(link.shard).advance();
      parked.get(link.shard).advance();
    }
  }

  boolean isResting() {
    return isResting.getAsBoolean();
  }

  @Override
  public boolean mayDeliverTo(ShardLink target) {
    return true;
  }

  @Override
  public boolean refusesSenders() {
    return !backlog.permits(0, 0, 0);
  }

  /** A letter needs credit for its parking, and for its allowance. */
  @Override
  public Optional<Admission> admit(ShardLink source, ShardLink target, List<Letter> letters) {
    long available = allowances.availableBytes(target, Pool.NEW_WORK);
    List<Letter> covered = prefix(letters, ALLOWANCE_BYTES_MIN, available);
    if (!covered.isEmpty()) {
      return Optional.of(withCredit(target, covered, available));
    }
    space.refresh(target.shard);
    boolean willBeCovered =
        !prefix(letters, ALLOWANCE_BYTES_MIN, allowances.limitBytes(target, Pool.NEW_WORK))
            .isEmpty();
    return willBeCovered ? Optional.empty() : withoutCredit(source, target, letters);
  }

  private static List<Letter> prefix(List<Letter> letters, long allowance, long bytesMax) {
    long bytes = 0;
    for (int i = 0; i < letters.size(); i++) {
      bytes += LetterMemory.ifParked(letters.get(i)) + allowance;
      if (bytes > bytesMax) {
        return letters.subList(0, i);
      }
    }
    return letters;
  }

  private Admission withCredit(ShardLink target, List<Letter> letters, long available) {
    long speculative = speculativeBytes();
    long sizes = letters.stream().mapToLong(LetterMemory::ifParked).sum();
    long allowance =
        Math.clamp(
            Math.min(available - sizes, speculative) / 8 / letters.size(),
            ALLOWANCE_BYTES_MIN,
            ALLOWANCE_BYTES_MAX);
    long multiplying = 0;
    List<Delivery> entries = new ArrayList<>(letters.size());
    for (Letter letter : letters) {
      Handler handler = contract.handler(letter.tag());
      long bytes = LetterMemory.PENDING_OVERHEAD + letter.fields().array().length + allowance;
      boolean mayMultiply =
          handler.sends()
              && multiplying + bytes <= speculative
              && permits(handler.stage(), multiplying, bytes);
      multiplying += mayMultiply ? bytes : 0;
      entries.add(entry(letter, allowance, mayMultiply));
    }
    Allowances.Reservation reservation =
        allowances.reserve(target, Pool.NEW_WORK, sizes + allowance * letters.size(), multiplying);
    boolean needsStatus = multiplying > 0 && speculativeBytes() < backlog.spaceBytes() / 64;
    return new Admission(
        entries.size(),
        id -> new ToServer.Deliver(id, entries),
        receipt -> {
          reservation.end(receipt);
          if (needsStatus) {
            target.pollSoon();
          }
        });
  }

  /**
   * Outboxes may fill all nodes, and only deliveries can empty them. One small delivery at a time
   * therefore goes without credit to a node that is no fuller than its source. A parked message
   * takes more memory than one in an outbox, so this ends at a second reserve unless the messages
   * finish.
   */
  private Optional<Admission> withoutCredit(
      ShardLink source, ShardLink target, List<Letter> letters) {
    long free = space.report(target.shard).freeBytes();
    boolean growsByParking = free < -space.reserveBytes() && target.status.flow().parkedBytes() > 0;
    if (overdraft.isPresent() || free < space.report(source.shard).freeBytes() || growsByParking) {
      return Optional.empty();
    }
    long bytesMax = Math.min(OVERDRAFT_BYTES_MAX, LetterMemory.ofOutbox(source.status) / 32);
    List<Letter> few = letters.subList(0, Math.max(1, prefix(letters, 0, bytesMax).size()));
    Optional<Overdraft> mine =
        Optional.of(
            new Overdraft(source, target.shard, few.getLast().number(), source.leader.term()));
    overdraft = mine;
    return Optional.of(
        new Admission(
            few.size(),
            id ->
                new ToServer.Deliver(
                    id, few.stream().map(letter -> entry(letter, 0, false)).toList()),
            receipt -> {
              if (!receipt.isApplied() && overdraft.equals(mine)) {
                overdraft = Optional.empty();
              }
            }));
  }

  private static Delivery entry(Letter letter, long allowance, boolean mayMultiply) {
    return new Delivery(
        letter.number(),
        letter.source(),
        letter.tag(),
        letter.fields(),
        letter.sender(),
        allowance,
        mayMultiply);
  }
}
