package dev.dedalus.transport;

import dev.dedalus.frame.MalformedFrameException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One part's view of the parts of a logical node that lose their volatile state together
 * (docs/internals/recovery.md). The group's epoch is the list of its parts' epochs. A part runs
 * once every other part has reported the same list. If it then sees a newer incarnation of another
 * part, its own incarnation ends. Two parts therefore never run with different lists. A part that
 * is alone in its group always runs.
 */
final class RestartGroup {
  private final String self;
  private final SortedMap<String, Epoch> lives = new TreeMap<>();
  private final Map<String, List<Epoch>> statements = new HashMap<>();
  private boolean running;

  /**
   * Creates the view of a part that is starting.
   *
   * @param life the epoch of this part
   * @param others the names of the other parts
   */
  RestartGroup(String self, Epoch life, Set<String> others) {
    this.self = self;
    others.forEach(other -> lives.put(other, Epoch.NONE));
    lives.put(self, life);
    agree();
  }

  /** Whether another process is a part of the group. */
  boolean has(String part) {
    return lives.containsKey(part) && !part.equals(self);
  }

  /** The epoch of this part. */
  Epoch life() {
    return lives.getOrDefault(self, Epoch.NONE);
  }

  /** Whether this part may process arrivals and send messages. */
  boolean isRunning() {
    return running;
  }

  /**
   * The epochs that this part reports to the others, in the order of the parts' names. The list is
   * empty until this part has seen every other part.
   */
  List<Epoch> statement() {
    return lives.containsValue(Epoch.NONE) ? List.of() : List.copyOf(lives.values());
  }

  /**
   * Records the epoch of another part.
   *
   * @param met an epoch that is not older than any recorded for that part
   * @return whether this part's incarnation ends, in which case {@link #startLife} must follow
   */
  boolean recordEpoch(String part, Epoch met) {
    if (met.equals(lives.put(part, met))) {
      return false;
    }
    statements.remove(part);
    boolean ends = running;
    running = false;
    return ends;
  }

  /** Gives this part an epoch later than the given one, for a restart without volatile state. */
  void startLife(Epoch after) {
    lives.put(self, life().after(after));
    running = false;
    agree();
  }

  /**
   * Records the epochs that another part reports, including its own.
   *
   * @throws MalformedFrameException if the list does not have one epoch for each part
   */
  void stated(String part, List<Epoch> stated) throws MalformedFrameException {
    if (stated.size() != lives.size()) {
      throw new MalformedFrameException(
          stated.size() + " epochs were received for a group of " + lives.size() + " parts");
    }
    statements.put(part, List.copyOf(stated));
    agree();
  }

  /** Starts to run if all parts have reported the same epochs. */
  private void agree() {
    List<Epoch> own = new ArrayList<>(lives.values());
    running |=
        lives.keySet().stream()
            .filter(this::has)
            .allMatch(part -> own.equals(statements.get(part)));
  }
}
