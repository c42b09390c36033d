package dev.dedalus.semantics;

import dev.dedalus.syntax.ScriptEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The events of a test script that happen at the same time, in any order.
 *
 * @param afterQuiet whether the phase waits until the network is idle after all earlier events
 */
public record ScriptPhase(boolean afterQuiet, List<ScriptEvent> events) {
  public ScriptPhase {
    events = List.copyOf(events);
  }

  /**
   * Splits a script into ordered phases. An event without a time waits until the network is idle
   * after all preceding events. Between two such events, the timed events are ordered by time.
   */
  public static List<ScriptPhase> of(List<ScriptEvent> script) {
    List<ScriptPhase> moments = new ArrayList<>();
    SortedMap<Integer, List<ScriptEvent>> timed = new TreeMap<>();
    for (ScriptEvent event : script) {
      if (event.time().isPresent()) {
        timed.computeIfAbsent(event.time().getAsInt(), time -> new ArrayList<>()).add(event);
      } else {
        flush(timed, moments);
        moments.add(new ScriptPhase(true, List.of(event)));
      }
    }
    flush(timed, moments);
    return List.copyOf(moments);
  }

  private static void flush(
      SortedMap<Integer, List<ScriptEvent>> timed, List<ScriptPhase> moments) {
    timed.values().forEach(events -> moments.add(new ScriptPhase(false, events)));
    timed.clear();
  }
}
