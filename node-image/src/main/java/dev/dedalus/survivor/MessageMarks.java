package dev.dedalus.survivor;

import dev.dedalus.function.SlotFunction;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.placement.Shard;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One server's record of the messages between its shard and the others. The constants and the
 * shapes are stored data of lib/raft/background.ded.
 */
final class MessageMarks {
  private static final int DELIVERY_KIND = -3;
  private static final int ACKNOWLEDGEMENT_KIND = -7;
  private static final int NUMBERS_PER_ENTRY = 4_194_304;
  private static final Type INT = Type.Basic.INT;

  /** The forms of revisions 6 and 5. A log can have both. */
  private static final List<Type> TASKS =
      List.of(
          new Type.Tuple(List.of(INT, INT, INT, Type.Basic.BYTES, INT, Type.Basic.BOOL)),
          new Type.Tuple(List.of(INT, INT, INT, Type.Basic.BYTES)));

  private static final Type CURSORS =
      new Type.Tuple(List.of(INT, new Type.SetOf(new Type.Tuple(List.of(INT, INT)))));

  /** The number of the last executed message, by source. */
  private final Map<Long, Long> executed = new HashMap<>();

  /** The same, including the deliveries in the log. */
  private final Map<Long, Long> received = new HashMap<>();

  /** The last number that the log has an acknowledgement for, by the receiver at that time. */
  private final Map<Shard, Long> acknowledged = new HashMap<>();

  private long foundedMillis;

  /** Takes a row of a table of the library. */
  void add(RaftSchema table, Columns row) throws IOException {
    switch (table) {
      case FOUNDED -> foundedMillis = row.number(0);
      case HIGH_WATER -> {
        executed.merge(row.number(0), row.number(1), Math::max);
        received.merge(row.number(0), row.number(1), Math::max);
      }
      case LOG -> addCommand(row.tuple(3));
      default -> {}
    }
  }

  private void addCommand(Columns command) throws IOException {
    if (!command.values().getFirst().equals(Value.ClientValue.NOBODY)) {
      return;
    }
    if (command.number(2) == DELIVERY_KIND) {
      received.merge(command.tuple(3).unpack(2, TASKS).number(1), command.number(1), Math::max);
    } else if (command.number(2) == ACKNOWLEDGEMENT_KIND) {
      Columns cursors = command.tuple(3).unpack(2, List.of(CURSORS));
      for (Columns cursor : cursors.tuples(1)) {
        acknowledged.merge(
            new Shard((int) cursor.number(0), (int) cursors.number(0)),
            cursor.number(1),
            Math::max);
      }
    }
  }

  /** Fails if one shard contradicts another about a message. */
  static void requireAgreement(List<ShardSource> shards) throws IOException {
    for (ShardSource sender : shards) {
      for (ShardSource receiver : shards) {
        if (!sender.shard().equals(receiver.shard())) {
          requireSent(sender, receiver);
          requireExecuted(sender, receiver);
        }
      }
    }
  }

  /**
   * The sender would otherwise reuse numbers, and the receiver would drop those messages as
   * duplicates.
   */
  private static void requireSent(ShardSource sender, ShardSource receiver) throws IOException {
    long entry =
        sender.state().marks().lastFrom(sender.shard(), receiver.state().marks().received)
            / NUMBERS_PER_ENTRY;
    if (entry > sender.certainIndex()) {
      throw disagreement(
          "shard %d has a message from log entry %d of shard %d, whose survivors have reached only entry %d"
              .formatted(
                  receiver.shard().index(), entry, sender.shard().index(), sender.certainIndex()));
    }
  }

  /** The sender deletes an acknowledged message, so it would never arrive. */
  private static void requireExecuted(ShardSource sender, ShardSource receiver) throws IOException {
    if (receiver.hasQuorum()) {
      return;
    }
    MessageMarks own = sender.state().marks();
    for (Map.Entry<Shard, Long> cursor : own.acknowledged.entrySet()) {
      // The entry may precede a split, and then concerns the ancestors of both shards.
      int count = cursor.getKey().count();
      Shard ancestor = new Shard(sender.shard().index() * count / sender.shard().count(), count);
      if (receiver.shard().descendsFrom(cursor.getKey())
          && own.lastFrom(ancestor, receiver.state().marks().executed) < cursor.getValue()) {
        throw disagreement(
            "shard %d has delivered and deleted a message that the survivor of shard %d has not executed"
                .formatted(sender.shard().index(), receiver.shard().index()));
      }
    }
  }

  /**
   * Returns a receiver's highest mark for this sender's slots, without those of its earlier groups.
   */
  private long lastFrom(Shard sender, Map<Long, Long> marks) {
    int slots = SlotFunction.SLOTS;
    return marks.entrySet().stream()
        .filter(mark -> mark.getKey() / slots >= foundedMillis)
        .filter(mark -> (mark.getKey() % slots) * sender.count() / slots == sender.index())
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }

  private static IOException disagreement(String evidence) {
    return new IOException(
        "its shards exchange messages, and their survivors are from different moments: "
            + evidence
            + ". Bring back another server, or restore an earlier backup");
  }
}
