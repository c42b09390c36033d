package dev.dedalus.advice.compare;

import dev.dedalus.advice.compare.Workload.Call;
import dev.dedalus.advice.compare.Workload.Fault;
import dev.dedalus.advice.compare.Workload.Round;
import dev.dedalus.semantics.Request;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Words a mismatch as a verdict with a history. */
record MismatchText(Simulator edited, Map<String, Value> limits, Mismatch mismatch) {
  private static final List<String> CLIENTS = List.of("alice", "bob", "carol");

  Verdict verdict() {
    if (mismatch.workload().reusesId() && mismatch.aspect() != Aspect.STEPS) {
      return new Verdict.Differs(
          "replies differ only if a client uses one id for two keys", history());
    }
    String text =
        condition()
            + switch (mismatch.aspect()) {
              case STEPS -> "a step fails: " + mismatch.edited().failure().orElseThrow();
              case ANSWERS ->
                  "`%s` gets no reply where the original answers".formatted(unanswered());
              case REPLIES ->
                  mismatch.numberPair().map(this::numberPair).orElseGet(this::otherReply);
              case DATA -> lostData();
            };
    return mismatch.aspect() == Aspect.REPLIES
        ? new Verdict.Differs(text, history())
        : new Verdict.Broken(text, history());
  }

  private String condition() {
    Workload workload = mismatch.workload();
    if (workload.has(Fault.CRASH) || workload.has(Fault.RESTART)) {
      return "after a crash, ";
    }
    if (workload.has(Fault.DELAY)) {
      return "after a timeout, ";
    }
    return workload.calls().stream().anyMatch(this::isRetry) ? "after a retry, " : "";
  }

  private boolean isRetry(Call call) {
    return mismatch.workload().calls().stream()
        .anyMatch(other ->
            other.number() < call.number() && other.hasIdOf(call) && other.hasContentOf(call));
  }

  private Stream<Call> differing() {
    return mismatch.workload().calls().stream()
        .filter(call -> !mismatch.edited().reply(call).equals(mismatch.nearest().reply(call)));
  }

  private String unanswered() {
    return differing()
        .filter(call -> mismatch.edited().reply(call).isEmpty())
        .findFirst()
        .orElseThrow()
        .request();
  }

  private String lostData() {
    Outcome.StoredRow row =
        mismatch.nearest().missingIn(mismatch.edited(), edited.tables()).orElseThrow();
    return "`%s` lacks a row with %s that the original stores"
        .formatted(
            row.table(),
            row.values().stream().map(Value::toString).collect(Collectors.joining(" and ")));
  }

  private String numberPair(Mismatch.NumberPair found) {
    if (found.falls()) {
      return "a later request can get a lower number in `%s` of `%s`"
          .formatted(column(found.reply(), found.column()), found.reply());
    }
    boolean sameFields = fields(found.first()).equals(fields(found.second()));
    return "two %s can get the same number in `%s` of `%s`"
        .formatted(
            sameFields ? "requests" : "keys", column(found.reply(), found.column()), found.reply());
  }

  /** Returns the fields that can be keys. A byte string is usually a payload. */
  private List<Value> fields(Call call) {
    return IntStream.range(0, call.columns().size())
        .filter(index -> !Request.AUTOMATIC_COLUMNS.contains(column(call.request(), index + 1)))
        .mapToObj(call.columns()::get)
        .filter(value -> !(value instanceof Value.BytesValue))
        .toList();
  }

  private String column(String relation, int index) {
    return edited.program().global(relation).columns().get(index).name();
  }

  private String otherReply() {
    Optional<Call> call =
        differing().filter(each -> mismatch.edited().reply(each).isPresent()).findFirst();
    if (call.isEmpty()) {
      return hasOtherNotifications()
          ? "clients can receive other notifications"
          : "requests can be answered in another order";
    }
    Fact after = mismatch.edited().reply(call.get()).orElseThrow();
    Optional<Fact> before = mismatch.nearest().reply(call.get());
    if (before.isEmpty() || !before.get().relation().equals(after.relation())) {
      return "`%s` can get `%s` where the original %s"
          .formatted(
              call.get().request(),
              after.relation(),
              before.map(reply -> "replies `" + reply.relation() + "`").orElse("does not reply"));
    }
    int index =
        IntStream.range(0, after.row().arity())
            .filter(each -> !after.row().get(each).equals(before.get().row().get(each)))
            .findFirst()
            .orElseThrow();
    return "`%s` can get another `%s` than from the original"
        .formatted(call.get().request(), column(after.relation(), index));
  }

  private boolean hasOtherNotifications() {
    return mismatch.aspect() == Aspect.REPLIES
        && !mismatch.edited().notifications().equals(mismatch.nearest().notifications());
  }

  private List<String> history() {
    List<String> lines = new ArrayList<>();
    limits.forEach((name, value) -> lines.add("// with " + name + " = " + value));
    for (Round round :
        mismatch.workload().firstRounds(mismatch.edited().replies().size()).rounds()) {
      if (round.pauseMillis() > 0) {
        lines.add("// " + round.pauseMillis() + " ms pass");
      }
      switch (round.fault()) {
        case NONE -> {}
        case RESTART -> lines.add("// nodes crash and restart");
        case CRASH -> lines.add("// nodes crash and restart with messages in flight");
        case DELAY -> lines.add("// some messages are delayed");
      }
      for (Call call : round.calls()) {
        lines.add((call.equals(round.calls().getFirst()) ? "" : "meanwhile ") + exchange(call));
      }
    }
    if (hasOtherNotifications()) {
      lines.add(
          "notifications: "
              + notifications(mismatch.edited())
              + "  // original: "
              + notifications(mismatch.nearest()));
    }
    return lines;
  }

  private static List<String> notifications(Outcome run) {
    return run.notifications().stream().map(each -> each.relation() + each.row()).toList();
  }

  private String exchange(Call call) {
    Fact request = Objects.requireNonNull(mismatch.edited().requests().get(call.number()));
    String after = reply(mismatch.edited(), call);
    String before = reply(mismatch.nearest(), call);
    return "%s: %s%s -> %s%s"
        .formatted(
            CLIENTS.get(call.client()),
            request.relation(),
            request.row(),
            after,
            after.equals(before) ? "" : "  // original: " + before);
  }

  private static String reply(Outcome run, Call call) {
    return run.reply(call).map(reply -> reply.relation() + reply.row()).orElse("no reply");
  }
}
