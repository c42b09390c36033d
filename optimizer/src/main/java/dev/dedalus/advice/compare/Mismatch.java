package dev.dedalus.advice.compare;

import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A run of the edited program, and the runs of the original that failed to match it.
 *
 * @param nearest the one of {@code tried} whose replies agree for the most rounds
 */
record Mismatch(Aspect aspect, Workload workload, Schedule schedule, Outcome edited, List<Outcome> tried, Outcome nearest) {
  private static final int RUNS_MIN = 60;

  /** The share of histories that occur once estimates the chance of a new one (Good and Turing). */
  private static final int NEW_HISTORIES_PERCENT_MAX = 2;

  /** Whether the search was thorough enough to call this a difference. */
  boolean isConvincing() {
    if (tried.size() < RUNS_MIN || tried.stream().anyMatch(Outcome::isCutOff)) {
      return false;
    }
    return switch (aspect) {
      case STEPS, ANSWERS -> true;
      case REPLIES -> duplicate().isPresent() || isSaturated();
      case DATA -> tried.stream().filter(run -> run.replies().equals(edited.replies())).count() >= RUNS_MIN;
    };
  }

  private boolean isSaturated() {
    Map<List<Object>, Integer> counts = new HashMap<>();
    tried.forEach(run -> counts.merge(List.of(run.replies(), run.notifications()), 1, Integer::sum));
    return 100 * Collections.frequency(counts.values(), 1) <= NEW_HISTORIES_PERCENT_MAX * tried.size();
  }

  /** Two requests whose replies have the same number in a column. */
  record Duplicate(Workload.Call first, Workload.Call second, String reply, int column) {
    private Optional<Value> number(Outcome run, Workload.Call call) {
      return run.reply(call).filter(fact -> fact.relation().equals(reply)).map(fact -> fact.row().get(column)).filter(Value.IntValue.class::isInstance);
    }

    private boolean isAnsweredIn(Outcome run) {
      return number(run, first).isPresent() && number(run, second).isPresent();
    }

    private boolean occursIn(Outcome run) {
      return isAnsweredIn(run) && number(run, first).equals(number(run, second));
    }
  }

  /** Finds a number that only the edited program gives to two requests. */
  Optional<Duplicate> duplicate() {
    List<Duplicate> candidates = new ArrayList<>();
    for (Workload.Call first : workload.calls()) {
      for (Workload.Call second : workload.calls()) {
        edited.reply(first).ifPresent(reply ->
            IntStream.range(0, reply.row().arity()).forEach(column -> candidates.add(new Duplicate(first, second, reply.relation(), column))));
      }
    }
    return candidates.stream()
        .filter(each -> each.occursIn(edited) && each.isAnsweredIn(nearest))
        .filter(each -> tried.stream().noneMatch(each::occursIn))
        .findFirst();
  }
}
