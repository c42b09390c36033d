package dev.dedalus.router;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Columns;
import dev.dedalus.courier.RowRouter;
import dev.dedalus.evaluate.Message;
import dev.dedalus.frame.WireInput;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.memory.RouterMemory;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ProgramRejection;
import dev.dedalus.router.request.ReplyType;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/** A {@link RouterCore} for simulations, which decide when it runs and what reaches it. */
public final class InMemoryRouter implements RowRouter {
  /** That of a pod with 512Mi, so that a run does not depend on the heap of the simulator. */
  private static final RouterMemory MEMORY = new RouterMemory(256L << 20);

  private static final long GRANT_BYTES = 32L << 20;

  private final RouterLimits limits;
  private final RowLinks links;
  private final CreditLedger credit;
  private final RouterCore core;
  private final Deque<Runnable> deferred = new ArrayDeque<>();

  /** The rejection that is being delivered. A router reports only the beginning of a long one. */
  private Optional<Row> rejection = Optional.empty();

  /** The provider of {@link RowRouter}. */
  public static final class Provider implements RowRouter.Factory {
    @Override
    public RowRouter create(Placement placement, Servers servers, int window) {
      return new InMemoryRouter(placement, servers, window);
    }
  }

  private InMemoryRouter(Placement placement, Servers servers, int window) {
    this.limits = RouterLimits.standard().withWindow(window).withMemory(MEMORY);
    // A simulated step takes no time, so a failure costs nothing and throttles no later request.
    this.links = new RowLinks(placement.program(), () -> 0, servers::isReachable, servers::send);
    this.credit =
        CreditLedger.of(
            placement,
            (node, query) -> {
              deferred.add(() -> grant(node, query, servers.freeBytes()));
              return QuotaQuery.Outcome.SENT;
            });
    this.core =
        new RouterCore(
            placement,
            Optional.empty(),
            limits,
            new SessionNumbers(0, 1, servers::nextSession),
            new RouterCore.Peers(links, links, credit),
            new FlushPass(deferred::add));
    advance(0);
  }

  private void grant(String node, QuotaQuery query, long freeBytes) {
    credit.granted(
        node,
        new QuotaGrant(
            query.settled(), GRANT_BYTES, "", Optional.empty(), freeBytes - credit.reserveBytes()));
    core.tracker().creditChanged();
  }

  @Override
  public void submit(Fact request, long waitMillis, Consumer<Outcome> requester) {
    Row row = request.row();
    Value.ClientValue client = (Value.ClientValue) row.get(0);
    Columns columns = new Columns(row.values());
    RequestType type =
        core.requests().stream()
            .filter(one -> one.form().name().equals(request.relation()))
            .findFirst()
            .orElseThrow();
    Submission submission =
        new Submission(
            columns.number(1),
            columns.number(2),
            type.rows().fields().bytes(row.slice(FIRST_FIELD, row.arity())),
            limits.timeoutMillisDefault(),
            (_, answer) -> requester.accept(outcome(row.get(1), answer)));
    if (waitMillis > 0) {
      core.sink().waiting().submit(Optional.of(client), type, submission, waitMillis);
    } else {
      core.sink().submit(client, type, submission);
    }
  }

  private Outcome outcome(Value id, Answer answer) {
    return switch (answer) {
      case Answer.Replied(ReplyType type, WireInput row) ->
          new Replied(
              new Fact(
                  type.name(),
                  type.codec()
                      .row(
                          new WireInput(
                              row.array(), row.position(), row.position() + row.left()))));
      case Answer.Refused refused
          when rejection
              .filter(row -> ProgramRejection.of(row).refusal().equals(refused))
              .isPresent() ->
          rejected(
              id,
              rejection.get().get(RejectReply.KIND_COLUMN),
              rejection.get().get(RejectReply.DETAIL_COLUMN));
      case Answer.Refused(RefusalReason reason, String detail)
          when reason == RefusalReason.FAILED ->
          rejected(id, Value.of(RejectReply.Kind.FAILED.text()), Value.of(detail));
      case Answer.Refused refused -> refused.isTemporary() ? new Refused() : new Unknown();
    };
  }

  private static Outcome rejected(Value id, Value kind, Value detail) {
    return new Replied(new Fact(RejectReply.NAME, Row.of(id, kind, detail)));
  }

  @Override
  public void release(Value.ClientValue session, long low) {
    core.sink().release(session, low);
  }

  @Override
  public void deliver(int shard, Message message) {
    rejection = Optional.of(message.row()).filter(_ -> message.relation().equals(RejectReply.NAME));
    core.deliver(
        "",
        shard,
        (Value.ClientValue) message.location(),
        new Fact(message.relation(), message.row()));
    rejection = Optional.empty();
  }

  @Override
  public void linkBroke() {
    links.broke();
  }

  @Override
  public void advance(long nowMillis) {
    credit.advance(nowMillis);
    runDeferred();
    core.advance(nowMillis, true);
    runDeferred();
  }

  /** Runs one pass, because a grant can cause the next query. */
  private void runDeferred() {
    for (int left = deferred.size(); left > 0; left--) {
      deferred.remove().run();
    }
  }

  @Override
  public void endWaits() {
    core.sink().waiting().drain();
  }

  @Override
  public int unanswered() {
    return core.tracker().unanswered();
  }

  @Override
  public long reserved() {
    return reserved(core.tracker());
  }

  /** Returns the memory and the places in windows that a router has reserved, as a sum. */
  public static long reserved(RequestTracker tracker) {
    return tracker.memory().usage().stream().mapToLong(pool -> Math.abs(pool.bytes().get())).sum()
        + tracker.counters().shards.stream()
            .mapToLong(shard -> Math.abs(shard.unanswered.get()))
            .sum();
  }
}
