package dev.dedalus.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The first and the last lines of a trace of any length. */
final class Excerpt {
  /** The number of arrivals, and of messages, that a line of an excerpt lists. */
  static final int FACTS_MAX = 4;

  private static final int FIRST = 40;
  private static final int LAST = 20;

  private final List<String> first = new ArrayList<>();
  private final Deque<String> last = new ArrayDeque<>();
  private long between;

  void add(String line) {
    if (first.size() < FIRST) {
      first.add(line);
      return;
    }
    last.add(line);
    if (last.size() > LAST) {
      last.remove();
      between++;
    }
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(first);
    if (between > 0) {
      lines.add(".. " + between + " more ..");
    }
    lines.addAll(last);
    return List.copyOf(lines);
  }
}
