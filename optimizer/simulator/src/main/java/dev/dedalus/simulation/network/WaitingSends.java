package dev.dedalus.simulation.network;

import dev.dedalus.evaluate.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The messages that an acknowledged gate holds back for one node. */
final class WaitingSends {
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  /** Messages that wait for a number of batches. These numbers never fall. */
  private record Waiting(long batches, List<Message> sends) {}

  /** Holds the messages of a step until this many batches are acknowledged. */
  void add(long batches, List<Message> sends) {
    if (!sends.isEmpty()) {
      waiting.add(new Waiting(batches, sends));
    }
  }

  /** Removes and returns the messages that this many acknowledged batches release, in order. */
  List<Message> upTo(long batches) {
    List<Message> leaving = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.getFirst().batches() <= batches) {
      leaving.addAll(waiting.remove().sends());
    }
    return leaving;
  }

  @Override
  public String toString() {
    return waiting.toString();
  }
}
