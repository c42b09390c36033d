package dev.dedalus.node;

import dev.dedalus.engine.io.WalSchema;
import dev.dedalus.engine.operators.RowTimers;
import dev.dedalus.gate.MessageKind;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.value.Fact;
import dev.dedalus.wal.DurableRowSource;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Breaks the gate of one {@link GateProcess} from outside, by changing what the real code sends,
 * recovers or learns from its timers.
 */
final class GateMutation {
  private final Mutant mutant;
  private final boolean isUpstream;
  private final List<Fact> firedEarly = new ArrayList<>();
  private long requestNanos;
  private Optional<RowTimers> timers = Optional.empty();

  /** The mistakes that a gate can make. {@link GateLink} and the simulation make some of them. */
  enum Mutant {
    NONE,
    NO_BARRIER,
    BARRIER_REQUESTED_BEFORE_THE_ARRIVAL,
    MARKER_OVERTAKES_BATCHES,
    TIMERS_WITHOUT_BARRIER,
    TIMER_DUE_AFTER_THE_REQUEST,
    TIMER_NOT_CHECKED_AGAIN,
    BATCH_NOT_LOGGED,
    APPLIED_NUMBER_NOT_LOGGED,
    NUMBERS_RESTART,
    BATCH_SENT_BEFORE_FSYNC,
    ACKNOWLEDGED_BEFORE_FSYNC,
    FAILED_BATCH_SKIPPED,
    REPLAY_SENDS_MESSAGES,
    REPLAY_LEAVES_VOLATILE_ROWS,
    BACKUP_WITHOUT_DRAINING,
    BACKUP_DRAINS_ONLY_LOGGED_BATCHES,
    MIGRATION_WITHOUT_DRAINING,
    PARTITION_RESUMES_AFTER_ITS_VOTE
  }

  GateMutation(Mutant mutant, boolean isUpstream) {
    this.mutant = mutant;
    this.isUpstream = isUpstream;
  }

  void restart() {
    firedEarly.clear();
  }

  /** The kind of a message at a keyed gate. */
  static Optional<MessageKind> kind(WireMessage message) {
    String name = message.relation().name();
    return name.endsWith("'stream") || name.endsWith("'feedback")
        ? Optional.of(MessageKind.of(message.row()))
        : Optional.empty();
  }

  /** Sees each staged message, and says whether it leaves without waiting for the fsync. */
  boolean sendsEarly(WireMessage message, long nanos) {
    Optional<MessageKind> kind = kind(message);
    if (mutant == Mutant.TIMER_NOT_CHECKED_AGAIN && kind.equals(Optional.of(MessageKind.BARRIER))) {
      requestNanos = nanos;
      firedEarly.addAll(timers.orElseThrow().take(Integer.MAX_VALUE, nanos));
    }
    return kind.isPresent()
        && mutant
            == (isUpstream ? Mutant.BATCH_SENT_BEFORE_FSYNC : Mutant.ACKNOWLEDGED_BEFORE_FSYNC);
  }

  DurableRowSource recovering(DurableRowSource rows, WalSchema schema) {
    String lost =
        switch (mutant) {
          case BATCH_NOT_LOGGED -> "'outbox";
          case APPLIED_NUMBER_NOT_LOGGED -> isUpstream ? "none" : "'applied";
          case NUMBERS_RESTART -> isUpstream ? "'applied" : "none";
          default -> "none";
        };
    return to ->
        rows.handOut((number, comes, row) -> {
          if (!schema.relations().get(number).relation().name().endsWith(lost)) {
            to.row(number, comes, row);
          }
        });
  }

  /** Returns an executor that differs from the real one only in its timers. */
  RuleExecutor executor(RuleExecutor real) {
    timers = Optional.of(real.timers());
    RowTimers mutated = new MutatedTimers(real.timers());
    return mutant.name().startsWith("TIMER")
        ? (RuleExecutor)
            Proxy.newProxyInstance(
                RuleExecutor.class.getClassLoader(),
                new Class<?>[] {RuleExecutor.class},
                (_, method, arguments) ->
                    method.getName().equals("timers") ? mutated : method.invoke(real, arguments))
        : real;
  }

  private final class MutatedTimers implements RowTimers {
    private static final long LONG_AGO_NANOS = -1L << 50;

    /** How long before a timer is due a mutant asks for its barrier. */
    private static final long EARLY_NANOS = 20_000_000;

    private final RowTimers real;

    MutatedTimers(RowTimers real) {
      this.real = real;
    }

    @Override
    public void begin(long now) {
      real.begin(now);
    }

    @Override
    public List<Fact> take(int most, long dueBy, long now) {
      if (mutant != Mutant.TIMER_NOT_CHECKED_AGAIN) {
        return real.take(most, now, now);
      }
      List<Fact> fired = List.copyOf(firedEarly);
      firedEarly.clear();
      return fired;
    }

    @Override
    public List<String> due(long dueBy) {
      return real.due(dueBy);
    }

    @Override
    public OptionalLong nanosLeft(long now) {
      OptionalLong left = real.nanosLeft(now);
      if (!firedEarly.isEmpty()) {
        return OptionalLong.of(requestNanos - now);
      }
      if (mutant == Mutant.TIMER_DUE_AFTER_THE_REQUEST && left.isPresent()) {
        return OptionalLong.of(Math.max(0, left.getAsLong() - EARLY_NANOS));
      }
      return mutant == Mutant.TIMERS_WITHOUT_BARRIER && left.orElse(1) == 0
          ? OptionalLong.of(LONG_AGO_NANOS)
          : left;
    }
  }
}
