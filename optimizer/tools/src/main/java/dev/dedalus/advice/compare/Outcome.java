package dev.dedalus.advice.compare;

import dev.dedalus.evaluate.Message;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The observations of one run. Maps are keyed by the numbers of the calls.
 *
 * @param requests as they were sent
 * @param replies the first reply to each request, by the round in which it arrived
 * @param unanswered the number of requests that still wait for a reply at the end
 * @param notifications the messages to clients that answer no kind of request, after a run without
 *     faults
 * @param data the clients' data in tables, after a run without faults
 * @param failure the error of a step that ended the run
 */
record Outcome(
    Map<Integer, Fact> requests,
    List<Map<Integer, Fact>> replies,
    int unanswered,
    Set<Message> notifications,
    Set<StoredRow> data,
    Optional<String> failure,
    int steps) {
  /** The strings and byte strings from requests that a row on any node contains. */
  record StoredRow(String table, Set<Value> values) {}

  boolean isCutOff() {
    return steps >= LockstepScheduler.STEPS_MAX;
  }

  /** Returns the number of initial rounds in which another run has the same replies. */
  int commonRounds(Outcome other) {
    int limit = Math.min(replies.size(), other.replies.size());
    return IntStream.range(0, limit)
        .filter(round -> !replies.get(round).equals(other.replies.get(round)))
        .findFirst()
        .orElse(limit);
  }

  Optional<Fact> reply(Workload.Call call) {
    return replies.stream()
        .flatMap(round -> Stream.ofNullable(round.get(call.number())))
        .findFirst();
  }

  /** Finds data in one of these tables that another run lacks. Its rows may have more columns. */
  Optional<StoredRow> missingIn(Outcome other, Set<String> tables) {
    return data.stream()
        .filter(row -> tables.contains(row.table))
        .filter(row ->
            other.data.stream()
                .noneMatch(
                    each -> each.table.equals(row.table) && each.values.containsAll(row.values)))
        .findFirst();
  }
}
