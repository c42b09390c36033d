package dev.dedalus.node;

import dev.dedalus.gate.MessageKind;
import dev.dedalus.node.GateMutation.Mutant;
import dev.dedalus.placement.Gate;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The connection between the upstream node and one partition during one incarnation. It delivers
 * the messages of each direction in order, unless a mutant changes them.
 */
final class GateLink {
  final Deque<WireMessage> down = new ArrayDeque<>();
  final Deque<WireMessage> up = new ArrayDeque<>();

  private final Mutant mutant;
  private final Optional<Gate> gate;
  private final long applied;
  private final List<WireMessage> postponed = new ArrayList<>();
  private long lastLogged;
  private long extraBatches;
  private long commits;
  private boolean hasSpareMarker;

  /**
   * Creates a connection.
   *
   * @param applied the last logged batch in the partition's WAL
   */
  GateLink(Mutant mutant, Optional<Gate> gate, long applied) {
    this.mutant = mutant;
    this.gate = gate;
    this.applied = applied;
  }

  void send(WireMessage message, boolean isDown) {
    Optional<MessageKind> kind = GateMutation.kind(message);
    if (kind.isEmpty() || !mutate(kind.get(), message)) {
      (isDown ? down : up).add(message);
    }
  }

  /** Returns whether the mutant has dealt with a message. */
  private boolean mutate(MessageKind kind, WireMessage message) {
    return switch (mutant) {
      case NO_BARRIER -> kind == MessageKind.BARRIER && down.offerFirst(marker());
      case MARKER_OVERTAKES_BATCHES -> kind == MessageKind.MARKER && down.offerFirst(message);
      case BARRIER_REQUESTED_BEFORE_THE_ARRIVAL -> requestAhead(kind);
      case FAILED_BATCH_SKIPPED ->
          kind == MessageKind.RESENT
              && down.add(with(message, 3, Value.BytesValue.wrap(new byte[0])));
      case REPLAY_SENDS_MESSAGES, REPLAY_LEAVES_VOLATILE_ROWS -> replayWithAllRules(kind, message);
      case PARTITION_RESUMES_AFTER_ITS_VOTE -> commitAtVote(kind);
      default -> false;
    };
  }

  /** The partition learns of a commit before the coordinator has made it. */
  private boolean commitAtVote(MessageKind kind) {
    if (kind == MessageKind.VOTE) {
      down.add(with(marker(), 0, code(MessageKind.COMMIT)));
    } else if (kind == MessageKind.COMMIT) {
      up.add(
          new WireMessage(
              gate.orElseThrow().feedback(),
              Optional.empty(),
              with(with(marker(), 0, code(MessageKind.TAKEN)), 1, Value.of(++commits)).row(),
              0));
    }
    return kind == MessageKind.COMMIT || kind == MessageKind.TAKEN;
  }

  private static Value code(MessageKind kind) {
    return Value.of(List.of(MessageKind.values()).indexOf(kind));
  }

  /** A marker that the upstream node has sent also answers the next barrier. */
  private boolean requestAhead(MessageKind kind) {
    if (kind == MessageKind.BARRIER && hasSpareMarker) {
      hasSpareMarker = false;
      return down.offerFirst(marker());
    }
    hasSpareMarker |= kind == MessageKind.MARKER;
    return false;
  }

  /** Delivers the missing batches as ordinary ones, after the first batch. */
  private boolean replayWithAllRules(MessageKind kind, WireMessage message) {
    long number = ((Value.IntValue) message.row().get(1)).value();
    switch (kind) {
      case RESENT -> {
        if (number > applied) {
          postponed.add(with(message, 0, Value.of(0)));
          extraBatches++;
        }
      }
      case OUTBOX_END -> {
        lastLogged = number;
        down.add(with(message, 1, Value.of(applied)));
      }
      case RECOVERED -> up.add(with(message, 1, Value.of(lastLogged)));
      case BATCH -> {
        down.add(message);
        down.addAll(postponed);
        postponed.clear();
      }
      case TAKEN -> {
        if (number > extraBatches) {
          up.add(with(message, 1, Value.of(number - extraBatches)));
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private WireMessage marker() {
    Row row = Row.of(Value.of(1), Value.of(0), Value.of(false), Value.BytesValue.wrap(new byte[0]));
    return new WireMessage(gate.orElseThrow().stream(), Optional.empty(), row, 0);
  }

  private static WireMessage with(WireMessage message, int column, Value value) {
    List<Value> columns = new ArrayList<>(message.row().values());
    columns.set(column, value);
    return new WireMessage(message.relation(), message.client(), Row.of(columns), 0);
  }
}
