package dev.dedalus.survivor;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import dev.dedalus.wal.SnapshotFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A summary of one server's Raft tables in one shard. It retains no command and no row of data. */
final class ServerState {
  /** The size that lib/raft/server.ded counts for an entry, besides its content. */
  private static final int ENTRY_OVERHEAD_BYTES = 256;

  static final int REVISIONS_PER_MILLISECOND = 1_000;

  private final RaftService service;
  private final NodeValue server;
  private final String prefix;
  private final boolean hasClock;
  private final Optional<MessageMarks> marks;

  /** The highest index of each term in the log. */
  private final SortedMap<Long, Long> termEnds = new TreeMap<>();

  private Position tail = new Position(0, 0);
  private Optional<Position> floor = Optional.empty();
  private boolean isInstalling;
  private long volume;
  private long applied;
  private long timeMillis;
  private long appliedMillis;
  private long revisionLead;

  /** The place of a log entry, in the order of Raft's election restriction. */
  record Position(long term, long index) implements Comparable<Position> {
    @Override
    public int compareTo(Position other) {
      return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
    }
  }

  ServerState(RaftService service, NodeValue server) {
    this.service = service;
    this.server = server;
    this.prefix = service.prefix();
    this.hasClock = service.hasClock();
    this.marks = service.exchangesMessages() ? Optional.of(new MessageMarks()) : Optional.empty();
  }

  /** Takes the current row of a snapshot. Rows may come in any order. */
  void add(SnapshotFile rows) throws IOException {
    String table = rows.relation().name();
    if (table.equals(service.log().position())) {
      applied = new Columns(rows.row().values()).number(0);
    } else if (table.startsWith(prefix)) {
      Optional<RaftSchema> known = RaftSchema.named(table.substring(prefix.length()));
      if (known.isPresent()) {
        add(known.get(), new Columns(rows.row().values()));
      }
    }
  }

  private void add(RaftSchema table, Columns row) throws IOException {
    switch (table) {
      case INSTALLING -> isInstalling = true;
      case FLOOR ->
          floor = Optional.of(new Position(row.tuple(0).number(0), row.tuple(0).number(1)));
      case TAIL -> {
        tail = new Position(row.number(1), row.number(0));
        volume = row.number(2);
      }
      case LOG -> termEnds.merge(row.number(1), row.number(0), Math::max);
      default -> {}
    }
    if (hasClock) {
      switch (table) {
        case LOG -> timeMillis = Math.max(timeMillis, row.tuple(3).tuple(3).number(1));
        case TIME -> {
          appliedMillis = row.number(0);
          timeMillis = Math.max(timeMillis, appliedMillis);
        }
        case REVISION_LEAD -> revisionLead = row.number(0);
        default -> {}
      }
    }
    if (marks.isPresent()) {
      marks.get().add(table, row);
    }
  }

  /** Returns why a group cannot start from this server, as a phrase that follows its name. */
  Optional<String> defect() {
    if (isInstalling) {
      return Optional.of("has only a part of a snapshot");
    }
    if (floor.isEmpty() || tail.index() == 0) {
      return Optional.of("has an empty log");
    }
    return tail.compareTo(floor.get()) < 0
        ? Optional.of("has not caught up since it lost its disk")
        : Optional.empty();
  }

  /** Whether this server has every entry that another one has applied. */
  boolean covers(ServerState other) {
    return applied >= other.applied || termAt(other.applied).equals(other.termAt(other.applied));
  }

  private Optional<Long> termAt(long index) {
    return termEnds.entrySet().stream()
        .filter(end -> end.getValue() >= index)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns an upper bound on the revisions of all entries, including the unapplied ones. */
  long revisionMax() {
    return Math.max(
        tail.index() + revisionLead, timeMillis * REVISIONS_PER_MILLISECOND + unapplied());
  }

  /**
   * Returns the row of {@code log} for a next entry that has only a time, as in lib/raft/clock.ded.
   */
  Row stamp(long millis) {
    Value zero = Value.of(0);
    Value operation = new Value.TupleValue(List.of(zero, Value.of(millis), Value.bytes("")));
    return Row.of(
        Value.of(tail.index() + 1),
        Value.of(tail.term()),
        Value.of(volume + ENTRY_OVERHEAD_BYTES),
        new Value.TupleValue(List.of(Value.ClientValue.NOBODY, zero, zero, operation)));
  }

  NodeValue server() {
    return server;
  }

  Position tail() {
    return tail;
  }

  long applied() {
    return applied;
  }

  long unapplied() {
    return tail.index() - applied;
  }

  /** Returns the latest time that an applied entry has had, or 0. */
  long appliedMillis() {
    return appliedMillis;
  }

  /** Returns the marks of a service that {@link RaftService#exchangesMessages}. */
  MessageMarks marks() {
    return marks.orElseThrow();
  }
}
