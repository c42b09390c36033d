package dev.dedalus.router.service;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Low;
import dev.dedalus.courier.ServerLinks;
import dev.dedalus.courier.WaitScheduler;
import dev.dedalus.frame.Bytes;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.pacing.Origin;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.RequestSink;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.Retirable;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.router.request.TimerWheel;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Notification;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests whose clients have asked to wait. Each attempt is an ordinary request, so a waiter
 * takes no place in a window between its attempts. All attempts of a command have one session and
 * id, so at most one takes effect.
 */
public final class WaitingRequests {
  /** The objects of a waiter that has a group of its own. */
  private static final int WAITER_BYTES = 1024;

  private static final long SWEEP_MILLIS = 1_000;

  private static final Answer.Refused FULL =
      new Answer.Refused(
          RefusalReason.BUSY,
          "too many requests wait at this router; the request was not sent, retry it later");
  private static final Answer.Refused LEFT =
      new Answer.Refused(
          RefusalReason.TIME_OUT,
          "the client has closed its half of the connection, which ends a wait");
  private static final Answer.Refused CANCELLED =
      new Answer.Refused(
          RefusalReason.TIME_OUT,
          "the client has released this id, which ends a wait; the request may have taken effect");
  private static final Answer.Refused UNANSWERED =
      new Answer.Refused(
          RefusalReason.TIME_OUT,
          "no reply arrived after the wait; the request may still take effect");

  private final RequestPath path;
  private final SessionNumbers numbers;
  private final RequestSink sink;
  private final FlushPass pass;
  private final WaitScheduler<Request> scheduler;
  private final FlushPass.Flushable dispatch;
  private final ServiceContract contract;
  private final Set<Request> requests = new LinkedHashSet<>();

  /** The sessions of clients. One can repeat a request while its earlier connection still waits. */
  private final Map<ClientValue, SequencedSet<Request>> bySession = new HashMap<>();

  private Consumer<WaitNotices.Command> otherRouters = _ -> {};

  /** Sessions for clients that have none. The next use of one frees its stored reply. */
  private final Deque<ClientValue> spareSessions = new ArrayDeque<>();

  private long lastId = SessionNumbers.IDEMPOTENCY_KEY_ID;
  private long lastAttempt;
  private long sweptMillis;
  private boolean isDraining;

  private static final class Request {
    final RequestType entry;
    final Submission submission;
    final byte[] fields;
    final ClientValue session;
    final boolean isBorrowed;
    final long endMillis;

    /** Whether an attempt has had no answer, and may still take effect. */
    boolean isUncertain;

    Request(
        RequestType entry,
        Submission submission,
        ClientValue session,
        boolean isBorrowed,
        long endMillis) {
      this.entry = entry;
      this.submission = submission;
      this.fields = submission.fields().array();
      this.session = session;
      this.isBorrowed = isBorrowed;
      this.endMillis = endMillis;
    }

    WaitNotices.Command command() {
      return new WaitNotices.Command(session, submission.id());
    }

    WireInput input() {
      return new WireInput(fields, 0, fields.length);
    }

    boolean hasLeft() {
      Origin origin = submission.requester().origin();
      return origin != null && origin.hasLeft();
    }
  }

  WaitingRequests(
      ServiceContract contract,
      RequestPath path,
      SessionNumbers numbers,
      RequestSink sink,
      ServerLinks links,
      FlushPass pass) {
    this.contract = contract;
    this.path = path;
    this.numbers = numbers;
    this.sink = sink;
    this.pass = pass;
    this.scheduler =
        new WaitScheduler<>(
            contract, path.counters().shards.size(), links, path::nowMillis, this::send);
    this.dispatch = scheduler::dispatch;
    // Several routers can hold the same request.
    this.lastAttempt = numbers.draw().low() >>> 4;
  }

  /**
   * Sends a request, and withholds a reply that waits.
   *
   * @param session one that has no other request in flight; if empty, the router chooses it and the
   *     id
   */
  public void submit(
      Optional<ClientValue> session, RequestType entry, Submission given, long waitMillis) {
    if (!path.memory().tryAcquireWaiting(cost(entry, given.fields().left()))) {
      path.counters().refused.increment();
      given.requester().ended(given.id(), FULL);
      return;
    }
    byte[] fields = given.fields().copyRest();
    long id = session.isPresent() ? given.id() : ++lastId;
    // The clock can be a tick behind, and a wait must not end early.
    long millis = waitMillis + TimerWheel.TICK_MILLIS;
    Request request =
        new Request(
            entry,
            new Submission(
                id,
                id,
                new WireInput(fields, 0, fields.length),
                given.timeoutMillis(),
                given.requester()),
            session.orElseGet(() -> spareSessions.isEmpty() ? numbers.draw() : spareSessions.pop()),
            session.isEmpty(),
            path.nowMillis() + millis + given.timeoutMillis());
    requests.add(request);
    if (!request.isBorrowed) {
      bySession
          .computeIfAbsent(request.session, _ -> LinkedHashSet.newLinkedHashSet(1))
          .add(request);
    }
    scheduler.add(
        request,
        new Fact(entry.form().name(), entry.rows().fields().row(request.input())),
        path.shard(entry, request.input()),
        millis);
  }

  /**
   * A waiter has its fields both encoded and decoded. An element of a set can grow from a byte to
   * an object.
   */
  private static long cost(RequestType entry, long fieldBytes) {
    return WAITER_BYTES
        + fieldBytes
            * (entry.form().fields().stream().allMatch(field -> field.type() instanceof Type.Basic)
                ? 3
                : 24);
  }

  private void send(WaitScheduler<Request>.Attempt attempt) {
    if (!attempt.isFirst()) {
      attempt.waiters().stream().filter(Request::hasLeft).forEach(gone -> end(gone, LEFT));
    }
    if (attempt.waiters().isEmpty()) {
      attempt.failed();
      return;
    }
    Request request = attempt.waiters().getFirst();
    Requester outcome =
        new Requester() {
          @Override
          public void ended(long id, Answer answer) {
            answered(attempt, request, answer);
          }

          @Override
          public @Nullable Origin origin() {
            return request.submission.requester().origin();
          }
        };
    // A late reply to an earlier attempt would be too old for the waiters that have joined a read
    // since.
    ClientValue session =
        contract.isRead(request.entry.form().name()) ? numbers.draw() : request.session;
    long id = session.equals(request.session) ? request.submission.id() : ++lastId;
    long timeoutMillis =
        Math.max(
            1, Math.min(request.submission.timeoutMillis(), request.endMillis - path.nowMillis()));
    Low low = attempt.isLast() ? new Low.LowestOpenId(id) : new Low.WaitAttempt(++lastAttempt);
    sink.submit(
        session, request.entry, new Submission(id, low, request.input(), timeoutMillis, outcome));
  }

  private void answered(WaitScheduler<Request>.Attempt attempt, Request sent, Answer answer) {
    pass.add(dispatch);
    if (answer.equals(Answer.Refused.NOT_YET)) {
      attempt.mustWait();
      if (isDraining) {
        attempt.waiters().forEach(this::dismiss);
      }
    } else if (answer instanceof Answer.Refused refused && shouldRetry(attempt, refused.reason())) {
      attempt.failed();
      sent.isUncertain |=
          refused.reason().mayHaveTakenEffect() && !contract.isRead(sent.entry.form().name());
      if (path.nowMillis() >= sent.endMillis || sink.isStopping()) {
        end(sent, UNANSWERED);
      }
    } else if (answer instanceof Answer.Replied replied) {
      byte[] row = replied.row().copyRest();
      for (Request request : attempt.finished()) {
        Bytes.LITTLE_LONG.set(row, 0, request.submission.id());
        end(request, new Answer.Replied(replied.reply(), new WireInput(row, 0, row.length)));
      }
    } else {
      boolean deniesEffect = answer instanceof Answer.Refused refused && refused.isTemporary();
      attempt
          .finished()
          .forEach(
              request -> end(request, deniesEffect && request.isUncertain ? UNANSWERED : answer));
    }
  }

  private static boolean shouldRetry(WaitScheduler<Request>.Attempt attempt, RefusalReason reason) {
    return reason == RefusalReason.TIME_OUT
        || reason == RefusalReason.UNREACHABLE
        || (reason == RefusalReason.BUSY && !attempt.isFirst());
  }

  private void end(Request request, Answer answer) {
    if (requests.remove(request)) {
      scheduler.remove(request);
      bySession.computeIfPresent(
          request.session, (_, all) -> all.remove(request) && all.isEmpty() ? null : all);
      if (canBeRepeated(request)) {
        wake(request.command());
        otherRouters.accept(request.command());
      }
      path.memory().releaseWaiting(cost(request.entry, request.fields.length));
      if (request.isBorrowed) {
        spareSessions.push(request.session);
      }
      request.submission.requester().ended(request.submission.id(), answer);
    }
  }

  private boolean canBeRepeated(Request request) {
    return !request.isBorrowed && !contract.isRead(request.entry.form().name());
  }

  /** Sets the receiver of each command whose wait ends here. */
  public void announceTo(Consumer<WaitNotices.Command> routers) {
    otherRouters = routers;
  }

  /**
   * Tries the oldest waiter of a command whose other wait has ended. Its own end wakes the next
   * one.
   */
  public void wake(WaitNotices.Command command) {
    ofSession(command.session())
        .filter(one -> one.command().equals(command))
        .findFirst()
        .ifPresent(repeat -> {
          scheduler.wake(repeat);
          pass.add(dispatch);
        });
  }

  /** Ends the waits of a session whose ids are below a low. */
  void cancel(ClientValue session, long low) {
    ofSession(session)
        .filter(one -> one.submission.id() < low)
        .toList()
        .forEach(unwanted -> end(unwanted, CANCELLED));
  }

  private Stream<Request> ofSession(ClientValue session) {
    return Stream.ofNullable(bySession.get(session)).flatMap(SequencedSet::stream);
  }

  void received(int shard, Notification notification) {
    scheduler.received(shard, notification);
    pass.add(dispatch);
  }

  void advance() {
    if (path.nowMillis() - sweptMillis >= SWEEP_MILLIS) {
      sweptMillis = path.nowMillis();
      requests.stream()
          .filter(one -> one.hasLeft() && scheduler.isParked(one))
          .toList()
          .forEach(gone -> end(gone, LEFT));
      requests.stream()
          .filter(one -> one.endMillis < sweptMillis)
          .toList()
          .forEach(late -> end(late, UNANSWERED));
      if (path.isForwarding()) {
        scheduler.poll();
      }
    }
    scheduler.advance();
  }

  /** Ends all waits, and lets no later request wait. */
  public void drain() {
    isDraining = true;
    requests.stream().filter(scheduler::isParked).toList().forEach(this::dismiss);
    pass.add(dispatch);
  }

  /**
   * A binary client continues its wait at another router, unless an attempt is uncertain. Any other
   * gets the reply that waits.
   */
  private void dismiss(Request request) {
    if (request.submission.requester() instanceof Retirable && !request.isUncertain) {
      end(request, Answer.Refused.STOPPING);
    } else {
      scheduler.expire(request);
    }
  }

  /** Returns the number of waiters. */
  public int size() {
    return requests.size();
  }
}
