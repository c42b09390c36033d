package dev.dedalus.planner.candidates;

import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Request;
import java.util.List;

/** The steps that put a relay before each component that reads requests. */
public final class Relays {
  /** The rewrite that adds a relay. */
  public static final String REWRITE = "relay";

  private Relays() {}

  /** Returns one step for each such component. */
  public static List<Step> of(CheckedProgram program) {
    return program.requests().stream()
        .map(Request::component)
        .distinct()
        .map(component -> Step.on(REWRITE, component))
        .toList();
  }

  /** Whether the steps have made a part a relay, which the search never partitions. */
  public static boolean isRelay(List<Step> steps, String part) {
    return steps.stream()
        .anyMatch(step -> step.rewrite().equals(REWRITE) && step.component().equals(part));
  }
}
