package dev.dedalus.testing;

import dev.dedalus.evaluate.Abandonment;
import dev.dedalus.linearizability.LinearizationSearch;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.simulation.Execution;
import dev.dedalus.simulation.History;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.testing.service.ServiceHistory;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares a run of the servers of a replicated service with its one-node meaning. */
final class ServiceMonitor {

  private final ServiceHistory checker;
  private final TestSetup setup;
  private final Execution execution;
  private final StepRecorder steps;
  private final History history;
  private final Map<History.RequestId, List<Stamp>> stamps = new HashMap<>();

  private final Transactions transactions;

  /** Present if the service needs more of a router than the transport of its requests. */
  final Optional<SimulatedRouter> router;

  ServiceMonitor(ServiceHistory checker, TestRun run) {
    this.checker = checker;
    this.setup = run.setup;
    this.execution = run.execution;
    this.steps = run.steps;
    this.history = run.history;
    this.transactions = new Transactions(checker);
    this.router =
        run.setup.needsRouter
            ? Optional.of(new SimulatedRouter(run, transactions, this::add))
            : Optional.empty();
    router.ifPresent(one -> history.routeThrough(one::take));
  }

  /**
   * Checks the stamps that servers have used since the last call.
   *
   * @throws Violation if one breaks a promise
   */
  void update() {
    for (StampRecorder.Applied applied : steps.stamps().takeApplied()) {
      applied
          .background()
          .or(() -> history.request(applied.id()).map(ServerTest::withoutLow))
          .filter(_ -> router.isPresent())
          .ifPresent(request -> transactions.add(request, applied));
      if (applied.background().isPresent()
          && applied.stamp().now() > execution.clocks().correctMillis()) {
        throw Violation.ofSafety(
            "now",
            "`now` is ahead of the correct clocks",
            List.of(Transactions.show(applied.background().get())));
      }
    }
    for (StampRecorder.Use use : steps.stamps().take()) {
      router.filter(_ -> !use.isCommand()).ifPresent(one -> one.served(use));
      // After a split, each child also executes the remaining commands for the other's keys.
      history
          .request(use.id())
          .filter(request ->
              checker.key(ServerTest.withoutLow(request)).map(use.shard()::owns).orElse(true))
          .ifPresent(request -> add(request, use));
    }
  }

  private void add(Fact request, StampRecorder.Use use) {
    Stamp stamp = use.stamp();
    List<Stamp> known =
        stamps.computeIfAbsent(history.id(request).orElseThrow(), _ -> new ArrayList<>());
    if (known.contains(stamp)) {
      return;
    }
    long correct = execution.clocks().correctMillis();
    if (stamp.now() > correct) {
      throw violation("`now` is ahead of the correct clocks", request, use, "they show " + correct);
    }
    if (use.isCommand() && !known.isEmpty()) {
      String earlier = "it was executed before with " + show(known.getFirst());
      throw violation("a command is executed with different stamps", request, use, earlier);
    }
    long least = Stamp.REVISIONS_PER_MILLI * stamp.now();
    if (use.isCommand() && (stamp.revision() < least || stamp.revision() >= Stamp.REVISION_LIMIT)) {
      String range = "it must be at least " + least + ", and fit 53 bits";
      throw violation("`revision` is out of range", request, use, range);
    }
    known.add(stamp);
  }

  private Violation violation(String reason, Fact request, StampRecorder.Use use, String detail) {
    String execution =
        "%s on %s with %s".formatted(setup.showRequest(request), use.server(), show(use.stamp()));
    return Violation.ofSafety(reason, reason, List.of(execution, detail));
  }

  private static String show(Stamp stamp) {
    return "now " + stamp.now() + (stamp.revision() == 0 ? "" : ", revision " + stamp.revision());
  }

  /**
   * Checks the requests and replies so far.
   *
   * @return false if the search for a linearization has reached its limit
   * @throws Violation if the one-node meaning does not allow them
   */
  boolean checkHistory() {
    Map<ServiceHistory.Call, History.Operation> operations = new HashMap<>();
    transactions.check();
    List<ServiceHistory.Call> calls = new ArrayList<>(transactions.calls());
    for (History.Operation operation : history.operations()) {
      if (isExcused(operation)
          || checker.model().request(operation.request().relation()).handling().spansShards()) {
        continue;
      }
      Optional<Fact> reply = operation.reply().filter(first -> !reportsRelease(operation, first));
      calls.add(
          new ServiceHistory.Call(
              ServerTest.withoutLow(operation.request()),
              operation.start(),
              reply.isPresent() ? operation.end() : LinearizationSearch.PENDING,
              reply,
              stamps.getOrDefault(operation.id(), List.of())));
      operations.put(calls.getLast(), operation);
    }
    ServiceHistory.Result result = checker.check(calls);
    if (result instanceof ServiceHistory.Violated(String reason, List<ServiceHistory.Call> own)) {
      throw Violation.ofSafety(
          "linearizable",
          reason,
          own.stream().map(call -> show(operations.get(call), call)).toList());
    }
    history.operations().forEach(this::checkRetries);
    return result instanceof ServiceHistory.Linearizable;
  }

  /**
   * After a failed step, a leader rejects all reads that may have caused it. The model also knows
   * no budget. An excused request is left out of the history, so it must have had no effect.
   */
  private boolean isExcused(History.Operation operation) {
    return (steps.hasAbandoned(Abandonment.Cause.BUDGET)
            || (steps.hasFailedStep() && checker.isRead(operation.request())))
        && operation
            .reply()
            .filter(reply -> isRejection(reply, RejectReply.Kind.FAILED))
            .isPresent();
  }

  /**
   * Whether a reply only says that the client has released the request, whose outcome is then
   * unknown.
   */
  private boolean reportsRelease(History.Operation operation, Fact reply) {
    return isRejection(reply, RejectReply.Kind.ANSWER_FREED)
        && router.filter(one -> one.isReleased(operation.id())).isPresent();
  }

  private static boolean isRejection(Fact reply, RejectReply.Kind kind) {
    return reply.relation().equals(RejectReply.NAME)
        && reply.row().get(1 + RejectReply.KIND_COLUMN).equals(Value.of(kind.text()));
  }

  private String show(History.@Nullable Operation operation, ServiceHistory.Call call) {
    return (operation == null ? Transactions.show(call.request()) : setup.show(operation))
        + call.stamps().stream().map(stamp -> "; " + show(stamp)).collect(Collectors.joining());
  }

  /** The simulation loses no reply, so only this check sees most of the stored answers. */
  private void checkRetries(History.Operation operation) {
    List<Fact> replies =
        history.replies(operation.id()).stream()
            .filter(reply -> !reportsRelease(operation, reply))
            .toList();
    if (replies.size() > 1 && !checker.isRead(operation.request())) {
      List<String> lines = new ArrayList<>(List.of(setup.showRequest(operation.request())));
      replies.forEach(reply -> lines.add(setup.show(reply)));
      throw Violation.ofSafety("retry", "a command has received different replies", lines);
    }
  }

  /** Returns a number that grows with each transaction that {@link #checkHistory} sees. */
  int version() {
    return transactions.size();
  }
}
