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
record Mismatch(
    Aspect aspect,
    Workload workload,
    Schedule schedule,
    Outcome edited,
    List<Outcome> tried,
    Outcome nearest) {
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
      case REPLIES -> numberPair().isPresent() || isSaturated();
      case DATA ->
          tried.stream().filter(run -> run.replies().equals(edited.replies())).count() >= RUNS_MIN;
    };
  }

  private boolean isSaturated() {
    Map<List<Object>, Integer> counts = new HashMap<>();
    tried.forEach(
        run -> counts.merge(List.of(run.replies(), run.notifications()), 1, Integer::sum));
    return 100 * Collections.frequency(counts.values(), 1)
        <= NEW_HISTORIES_PERCENT_MAX * tried.size();
  }

  /** Two requests whose replies have the same number in a column, or a falling one. */
  record NumberPair(
      Workload.Call first, Workload.Call second, String reply, int column, boolean falls) {
    private Optional<Value> number(Outcome run, Workload.Call call) {
      return run.reply(call)
          .filter(fact -> fact.relation().equals(reply))
          .map(fact -> fact.row().get(column))
          .filter(Value.IntValue.class::isInstance);
    }

    private boolean isAnsweredIn(Outcome run) {
      return number(run, first).isPresent() && number(run, second).isPresent();
    }

    private boolean occursIn(Outcome run) {
      return isAnsweredIn(run)
          && Integer.signum(
                  number(run, first).orElseThrow().compareTo(number(run, second).orElseThrow()))
              == (falls ? 1 : 0);
    }
  }

  /** Finds numbers that repeat or fall only in the edited program. */
  Optional<NumberPair> numberPair() {
    return numberPair(false).or(() -> numberPair(true));
  }

  private Optional<NumberPair> numberPair(boolean falls) {
    List<NumberPair> candidates = new ArrayList<>();
    for (Workload.Call first : workload.calls()) {
      for (Workload.Call second : workload.calls()) {
        edited
            .reply(first)
            .ifPresent(reply ->
                IntStream.range(0, reply.row().arity())
                    .forEach(column ->
                        candidates.add(
                            new NumberPair(first, second, reply.relation(), column, falls))));
      }
    }
    return candidates.stream()
        .filter(each -> each.first.number() < each.second.number())
        .filter(each -> each.occursIn(edited) && each.isAnsweredIn(nearest))
        .filter(each -> tried.stream().noneMatch(each::occursIn))
        .findFirst();
  }
}
