package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the unsplit node of {@link GateKind}'s programs can have a history. It knows
 * nothing of gates.
 *
 * <p>The counter orders the numbered requests. Every other operation has a range of positions in
 * that order, which follows from what it has seen. A history is possible if each operation can have
 * a position in its range that is not below those of the operations that ended before it began.
 */
final class GateHistory {
  private static final long TIMER_MILLIS = 40;
  private static final long NEVER = Long.MAX_VALUE;

  private final List<Operation> operations = new ArrayList<>();
  private final List<Copy> copies = new ArrayList<>();

  /** A request, whose id is its index. */
  private static final class Operation {
    final String kind;
    final List<Long> keys;
    final long start;
    final int incarnation;
    long end = NEVER;
    @Nullable Row reply;

    Operation(String kind, List<Long> keys, long start, int incarnation) {
      this.kind = kind;
      this.keys = keys;
      this.start = start;
      this.incarnation = incarnation;
    }
  }

  private record Copy(long start, long end, Set<Fact> rows) {
    List<Row> of(String relation) {
      return rows.stream().filter(fact -> fact.relation().equals(relation)).map(Fact::row).toList();
    }

    long counter() {
      return integer(of("counter").getFirst(), 0);
    }
  }

  private record Range(String name, long start, long end, long low, long high) {}

  /** Records a request, and returns its id. */
  long begin(String kind, List<Long> keys, long millis, int incarnation) {
    operations.add(new Operation(kind, keys, millis, incarnation));
    return operations.size() - 1L;
  }

  int incarnationOf(Row reply) {
    return operation(integer(reply, 0)).incarnation;
  }

  void replied(Row reply, long millis, int incarnation) {
    Operation operation = operation(integer(reply, 0));
    assertEquals(operation.incarnation, incarnation, "a reply has outlived a crash");
    assertEquals(NEVER, operation.end, "a second reply");
    operation.end = millis;
    operation.reply = reply;
  }

  /** Records the program's rows in a backup. The last one must be taken when the node is quiet. */
  void copied(long start, long end, Set<Fact> rows) {
    copies.add(new Copy(start, end, rows));
  }

  /** The kinds of the requests of an incarnation that have no reply yet. */
  List<String> open(int incarnation) {
    return operations.stream()
        .filter(one -> one.incarnation == incarnation && one.end == NEVER)
        .map(one -> one.kind)
        .toList();
  }

  private Operation operation(long id) {
    return operations.get((int) id);
  }

  private static long integer(Row row, int column) {
    return ((Value.IntValue) row.get(column)).value();
  }

  /** Throws an {@link AssertionError} unless the history is possible. */
  void check() {
    Copy last = copies.getLast();
    NavigableMap<Long, Long> numbered = numbered(last);
    List<Range> ranges = new ArrayList<>();
    for (Copy copy : copies) {
      assertEquals(numbered.headMap(copy.counter(), true), numbered(copy), "a copy");
      ranges.add(new Range("a copy", copy.start(), copy.end(), copy.counter(), copy.counter()));
    }
    for (int id = 0; id < operations.size(); id++) {
      Operation one = operation(id);
      Row reply = one.reply;
      if (reply != null && one.kind.equals("get")) {
        ranges.add(read(one, reply, numbered));
      } else if (reply != null && one.kind.equals("put")) {
        assertTrue(last.of("notes").stream().anyMatch(row -> row.get(1).equals(reply.get(0))));
      } else if (reply != null) {
        long n = integer(reply, 1);
        assertEquals(id, numbered.getOrDefault(n, -1L), "the request with number " + n);
        ranges.add(new Range(one.kind + id, one.start, one.end, n, n));
      }
    }
    for (Row note : last.of("notes")) {
      Operation put = operation(integer(note, 1));
      ranges.add(write(new Fact("notes", note), put.start, put.end, numbered));
    }
    for (Row expiry : last.of("expired")) {
      assertEquals(expiry.get(1), expiry.get(3), "a timer has fired for a deleted row");
      long due = operation(numbered.getOrDefault(integer(expiry, 1), -1L)).start + TIMER_MILLIS;
      ranges.add(write(new Fact("expired", expiry), due, NEVER, numbered));
    }
    assertEquals(List.of(), last.of("open"), "timers that never fired");
    place(ranges);
  }

  /** Returns the id for each number, and requires that there is no hole, repeat or half event. */
  private NavigableMap<Long, Long> numbered(Copy copy) {
    Set<List<Long>> pairs = new HashSet<>();
    copy.of("raises").forEach(row -> pairs.add(List.of(integer(row, 0), integer(row, 1))));
    copy.of("events").forEach(row -> pairs.add(List.of(integer(row, 1), integer(row, 2))));
    NavigableMap<Long, Long> ids = new TreeMap<>();
    pairs.forEach(pair -> ids.put(pair.get(0), pair.get(1)));
    assertEquals(pairs.size(), ids.size(), "a repeated number");
    assertEquals(
        LongStream.rangeClosed(1, copy.counter()).boxed().toList(),
        List.copyOf(ids.keySet()),
        "a hole");
    ids.forEach((n, id) ->
        operation(id)
            .keys
            .forEach(key -> {
              Row event = Row.of(Value.of(key), Value.of(n), Value.of(id));
              assertTrue(copy.rows().contains(new Fact("events", event)), "half of event " + n);
            }));
    return ids;
  }

  private Range read(Operation get, Row reply, NavigableMap<Long, Long> numbered) {
    long key = get.keys.getFirst();
    List<Operation> events =
        numbered.headMap(integer(reply, 2), true).values().stream()
            .map(this::operation)
            .filter(one -> one.keys.contains(key))
            .toList();
    assertEquals(events.size(), integer(reply, 3), "the durable events of a key");
    assertEquals(
        events.stream().filter(one -> one.incarnation == get.incarnation).count(),
        integer(reply, 4),
        "the volatile events of a key");
    long era = integer(reply, 1);
    long last = integer(reply, 2);
    return new Range(
        "get" + reply, get.start, get.end, Math.max(era, last), until(key, era, last, numbered));
  }

  /** A row that a copy has was written before that copy, and any other row after it. */
  private Range write(Fact fact, long start, long end, NavigableMap<Long, Long> numbered) {
    long era = integer(fact.row(), 2);
    long last = integer(fact.row(), 3);
    long low = Math.max(era, last);
    long high = until(integer(fact.row(), 0), era, last, numbered);
    for (Copy copy : copies) {
      if (copy.rows().contains(fact)) {
        high = Math.min(high, copy.counter());
      } else {
        assertTrue(end >= copy.start(), "a copy lacks the acknowledged " + fact);
        low = Math.max(low, copy.counter());
      }
    }
    return new Range(fact.toString(), start, end, low, high);
  }

  /** The last position at which a key has this era and this last event. */
  private long until(long key, long era, long last, NavigableMap<Long, Long> numbered) {
    for (Map.Entry<Long, Long> next : numbered.entrySet()) {
      Operation one = operation(next.getValue());
      if (one.kind.equals("raise")
          ? next.getKey() > era
          : one.keys.contains(key) && next.getKey() > last) {
        return next.getKey() - 1;
      }
    }
    return NEVER;
  }

  private static void place(List<Range> ranges) {
    ranges.sort(Comparator.comparingLong(Range::start));
    long[] positions = new long[ranges.size()];
    for (int i = 0; i < positions.length; i++) {
      Range range = ranges.get(i);
      positions[i] = range.low();
      for (int earlier = 0; earlier < i; earlier++) {
        if (ranges.get(earlier).end() < range.start()) {
          positions[i] = Math.max(positions[i], positions[earlier]);
        }
      }
      assertTrue(positions[i] <= range.high(), range + " must be at " + positions[i]);
    }
  }
}
