package dev.dedalus.cli.bulk;

import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows from the oldest unfinished one on. Of the rows with one key, only the oldest unfinished
 * one may be sent.
 */
final class RowWindow {
  static final int ROWS_MAX = 1_024;
  static final long CHARS_MAX = 4 << 20;

  private final Deque<Pending> rows = new ArrayDeque<>();
  private final Map<Value, Deque<Pending>> byKey = new HashMap<>();
  private final NavigableMap<Long, Pending> ready = new TreeMap<>();
  private long done;
  private long chars;

  /** A row and the state of its request. */
  static final class Pending {
    final long number;
    final InputRow input;
    Row fields = Row.EMPTY;
    Value key = Value.of(0);
    char mark;
    long sinceMillis;

    /** Whether an attempt before the current one may have taken effect. */
    boolean isRetry;

    Pending(long number, InputRow input, char mark, long sinceMillis) {
      this.number = number;
      this.input = input;
      this.mark = mark;
      this.sinceMillis = sinceMillis;
    }
  }

  RowWindow(long done) {
    this.done = done;
  }

  boolean hasRoom() {
    return rows.size() < ROWS_MAX && chars < CHARS_MAX;
  }

  /** Returns the last row up to which all are finished. */
  long done() {
    return done;
  }

  /** Returns the number of the last row that was added. */
  long last() {
    return done + rows.size();
  }

  void add(Pending row) {
    rows.add(row);
    chars += row.input.chars();
    if (row.mark != Progress.FINISHED) {
      Deque<Pending> same = byKey.computeIfAbsent(row.key, _ -> new ArrayDeque<>(1));
      same.add(row);
      if (same.size() == 1) {
        release(row);
      }
    }
    trim();
  }

  /** Removes and returns the oldest row that may be sent. */
  Optional<Pending> take() {
    return Optional.ofNullable(ready.pollFirstEntry()).map(Map.Entry::getValue);
  }

  /** Lets a row be sent, or be sent again. */
  void release(Pending row) {
    ready.put(row.number, row);
  }

  void finish(Pending row) {
    row.mark = Progress.FINISHED;
    Deque<Pending> same = Objects.requireNonNull(byKey.get(row.key));
    same.remove();
    if (same.isEmpty()) {
      byKey.remove(row.key);
    } else {
      release(same.element());
    }
    trim();
  }

  private void trim() {
    while (!rows.isEmpty() && rows.element().mark == Progress.FINISHED) {
      chars -= rows.remove().input.chars();
      done++;
    }
  }

  /** Returns the rows that were sent, and whose outcome is not known. */
  List<Pending> sent() {
    return rows.stream().filter(row -> row.mark == Progress.SENT).toList();
  }

  String marks() {
    StringBuilder marks = new StringBuilder();
    rows.forEach(row -> marks.append(row.mark));
    return marks.toString();
  }
}
