package dev.dedalus.testing.service;

import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.linearizability.LinearizationSearch.Verdict;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the replies of a service's servers are linearizable with respect to its {@link
 * ServiceModel}. The model cannot predict {@code now} and {@code revision}, so it takes them from
 * the run, and requires that they rise along the linearization. Each shard has its own time, so the
 * history of each key is checked by itself. For one thread.
 */
public final class ServiceHistory {

  /** The number of outcomes that are cached. The cache is emptied when it is full. */
  private static final int OUTCOMES_MAX = 20_000;

  private final ServiceModel model;
  private final boolean timed;
  private final Map<Input, ServiceModel.Outcome> outcomes = new HashMap<>();

  /**
   * A request, without {@code low}, and its first reply. A message or a firing has a reply only if
   * it has failed.
   *
   * @param stamps those that servers have used for it. A read has one for each attempt.
   */
  public record Call(Fact request, long start, long end, Optional<Fact> reply, List<Stamp> stamps)
      implements LinearizationSearch.Interval {

    public Call {
      stamps = List.copyOf(stamps);
    }
  }

  /** The result of a check. */
  public sealed interface Result {}

  /** The history is linearizable. */
  public record Linearizable() implements Result {}

  /** The search for an order has reached its limit. */
  public record Undecided() implements Result {}

  /**
   * The calls of one key have no linearization.
   *
   * @param reason a sentence without its full stop
   */
  public record Violated(String reason, List<Call> calls) implements Result {}

  /** The promises about stamps that a search requires. */
  private enum Promises {
    ALL,
    RISING_TIME,
    NONE
  }

  private record Input(ServiceState rows, Fact request, Stamp stamp) {}

  private record State(ServiceState rows, Stamp latest) {}

  /** Creates a checker with an empty cache. */
  public ServiceHistory(ServiceModel model) {
    this.model = model;
    this.timed = model.service().isTimed();
  }

  /** Searches for a linearization of each key's calls. */
  public Result check(List<Call> calls) {
    Map<Optional<Value>, List<Call>> byKey = new LinkedHashMap<>();
    for (Call call : calls) {
      if (call.reply().isPresent() || !isRead(call.request())) {
        byKey.computeIfAbsent(key(call.request()), _ -> new ArrayList<>()).add(call);
      }
    }
    Result result = new Linearizable();
    for (List<Call> own : byKey.values()) {
      Verdict verdict = search(own, Promises.ALL);
      if (verdict == Verdict.NOT_LINEARIZABLE) {
        return new Violated(reason(own), own);
      }
      result = verdict == Verdict.UNDECIDED ? new Undecided() : result;
    }
    return result;
  }

  /** Returns the key of a request without {@code low}, or empty if the service is not sharded. */
  public Optional<Value> key(Fact request) {
    return model.key(request);
  }

  public ServiceModel model() {
    return model;
  }

  private String reason(List<Call> calls) {
    if (timed && search(calls, Promises.RISING_TIME) == Verdict.LINEARIZABLE) {
      return "the commands do not take effect in the order of their revisions";
    }
    return timed && search(calls, Promises.NONE) == Verdict.LINEARIZABLE
        ? "`now` falls from one request to the next"
        : "the history is not linearizable";
  }

  private Verdict search(List<Call> calls, Promises promises) {
    NavigableSet<Long> revisions = new TreeSet<>();
    calls.forEach(call -> call.stamps().forEach(stamp -> revisions.add(stamp.revision())));
    return LinearizationSearch.check(
        new State(model.initial(), Stamp.NONE),
        (state, call) -> after(state, call, promises, revisions.higher(state.latest().revision())),
        calls);
  }

  /** Whether a request changes no table. */
  public boolean isRead(Fact request) {
    return model.request(request.relation()).isRead();
  }

  /**
   * Returns the possible states after a call.
   *
   * @param nextRevision the least one that a server has used after the state's. An executed command
   *     has taken effect even without a reply, so the revisions leave the commands only one order.
   */
  private List<State> after(
      State state, Call call, Promises promises, @Nullable Long nextRevision) {
    if (timed && call.stamps().isEmpty()) {
      return afterUnstamped(state, call);
    }
    List<State> states = new ArrayList<>();
    for (Stamp stamp : timed ? call.stamps() : List.of(Stamp.NONE)) {
      boolean fallsBack = promises != Promises.NONE && stamp.now() < state.latest().now();
      boolean outOfTurn =
          promises == Promises.ALL
              && timed
              && !isRead(call.request())
              && !Objects.equals(stamp.revision(), nextRevision);
      if (!fallsBack
          && !outOfTurn
          && model.isBackground(call.request())
          && call.reply().isPresent()) {
        states.add(new State(model.afterFailure(state.rows(), call.request()), stamp));
      } else if (!fallsBack && !outOfTurn) {
        ServiceModel.Outcome outcome = execute(state, call, stamp);
        if (call.reply().map(outcome::allows).orElse(true)) {
          long revision = isRead(call.request()) ? state.latest().revision() : stamp.revision();
          states.add(new State(outcome.next(), new Stamp(stamp.now(), revision)));
        }
      }
    }
    return states;
  }

  /** A request that no server has executed can only be too large, or have failed. */
  private List<State> afterUnstamped(State state, Call call) {
    if (call.reply().isEmpty()) {
      return List.of();
    }
    ServiceModel.Outcome outcome = execute(state, call, state.latest().next(state.latest().now()));
    return outcome.isBuiltIn() && outcome.allows(call.reply().get()) ? List.of(state) : List.of();
  }

  private ServiceModel.Outcome execute(State state, Call call, Stamp stamp) {
    return execute(state.rows(), call.request(), stamp);
  }

  /** Executes a request on the model, or returns the cached outcome. */
  public ServiceModel.Outcome execute(ServiceState rows, Fact request, Stamp stamp) {
    if (outcomes.size() >= OUTCOMES_MAX) {
      outcomes.clear();
    }
    return outcomes.computeIfAbsent(
        new Input(rows, request, stamp),
        input -> model.execute(input.rows(), input.request(), input.stamp()));
  }
}
