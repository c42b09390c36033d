package dev.dedalus.placement;

import dev.dedalus.syntax.Declaration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the timers that a program declares for the component of a part. */
public final class DeclaredTimers {
  private DeclaredTimers() {}

  /** Returns all timers, with and without a key. */
  public static Stream<Declaration.Timer> of(Placement placement, Part part) {
    return placement
        .program()
        .source()
        .statements(part.component(), Declaration.Timer.class)
        .stream();
  }

  /** Returns the period of each keyed timer whose rows the part derives, by name. */
  public static Map<String, Long> keyedMillis(Placement placement, Part part) {
    return of(placement, part)
        .filter(timer -> part.hasKeyedTimer(timer.name()))
        .collect(Collectors.toMap(Declaration.Timer::name, Declaration.Timer::periodMillis));
  }
}
