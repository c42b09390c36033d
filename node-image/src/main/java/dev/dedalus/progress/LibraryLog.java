package dev.dedalus.progress;

import dev.dedalus.library.RaftSchema;
import dev.dedalus.replication.ReplicatedLog;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.TableRoles;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The relations by which {@code lib/raft} and {@code lib/paxos} refuse and skip a log entry. They
 * are found by their names, because the plans of released revisions cannot declare them. The two
 * libraries share the names {@code refused}, {@code refusal} and {@code log}.
 *
 * @param prefix the name under which the component includes the library
 */
record LibraryLog(CheckedProgram program, Component component, String prefix, boolean isRaft) {
  /** Returns empty unless the component applies the log of one of these libraries. */
  static Optional<LibraryLog> of(CheckedProgram program, String component) {
    return ReplicatedLog.of(program).stream()
        .filter(log -> log.component().equals(component))
        .map(ReplicatedLog::position)
        .map(position ->
            new LibraryLog(
                program,
                program.component(component),
                TableRoles.prefix(position),
                position.endsWith("::" + RaftSchema.LAST_APPLIED.local())))
        .filter(log ->
            !log.prefix.isEmpty()
                && log.has(RaftSchema.REFUSED.local())
                && log.has(RaftSchema.REFUSAL.local()))
        .findFirst();
  }

  private boolean has(String relation) {
    return program.relation(component, prefix + relation).isPresent();
  }

  /** Returns the index of the next entry if the shard refuses it, and is not copying a peer. */
  OptionalLong refusedIndex(ShardState shard) {
    return shard.rowsOf(prefix + RaftSchema.REFUSED.local(), index -> index > 0).stream()
        .mapToLong(row -> ((Value.IntValue) row.get(0)).value())
        .filter(index ->
            isRaft
                ? hasRow(shard, RaftSchema.LAST_APPLIED.local(), index - 1)
                : hasRow(shard, "at", index))
        .filter(_ -> !shard.holds(prefix + (isRaft ? RaftSchema.INSTALLING.local() : "pulling")))
        .findFirst();
  }

  /** Whether the log already has the decision to skip a command. */
  boolean isSkipped(ShardState shard, long index) {
    return isRaft && hasRow(shard, RaftSchema.SKIP_ENTRY.local(), index);
  }

  /** Returns a text that identifies the command at an index, including its client. */
  Optional<String> command(ShardState shard, long index) {
    long last = lastOfEntry(shard, index);
    return shard.rowsOf(prefix + RaftSchema.LOG.local(), at -> at == last).stream()
        .findFirst()
        .map(entry -> last == index ? entry.toString() : index + "/" + entry);
  }

  private long lastOfEntry(ShardState shard, long index) {
    if (!isRaft || !has(RaftSchema.PACKED.local())) {
      return index;
    }
    return shard.rowsOf(prefix + RaftSchema.PACKED.local(), first -> first <= index).stream()
        .mapToLong(row -> ((Value.IntValue) row.get(1)).value())
        .reduce(index, Math::max);
  }

  private boolean hasRow(ShardState shard, String relation, long first) {
    return !shard.rowsOf(prefix + relation, value -> value == first).isEmpty();
  }

  /** Whether the rules can try a refused command again, as {@code lib/raft} can from revision 5. */
  boolean canRetry() {
    return isRaft && has(RaftSchema.REPAIR.local());
  }

  void retry(ShardState shard, long index) {
    send(shard, RaftSchema.REPAIR.local(), Value.of(index), Value.of(false));
  }

  /** Lets the rules skip a command, although an absent server may have executed it. */
  void skip(ShardState shard, long index) {
    if (canRetry()) {
      send(shard, RaftSchema.REPAIR.local(), Value.of(index), Value.of(true));
    } else if (isRaft) {
      // A leader of revision 4 skips the command once it has a refusal in the name of every server.
      for (NodeValue server : component.nodes()) {
        send(
            shard,
            RaftSchema.REFUSAL.local(),
            server,
            Value.of(index),
            new Value.SetValue(List.of()));
      }
    } else {
      send(shard, "skip", Value.of(index));
    }
  }

  private void send(ShardState shard, String channel, Value... columns) {
    shard.arrived(new Fact(prefix + channel, Row.of(columns)));
  }
}
