package dev.dedalus.router.binary;

import dev.dedalus.client.Catalogue;
import dev.dedalus.client.FieldDetails;
import dev.dedalus.client.Open;
import dev.dedalus.client.Opened;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.client.Refused;
import dev.dedalus.client.Release;
import dev.dedalus.client.Wait;
import dev.dedalus.courier.Low;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.frame.WireInput;
import dev.dedalus.router.memory.MemoryPools;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.RouterLimits;
import dev.dedalus.router.request.Session;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.router.service.ServiceSink;
import dev.dedalus.value.Value.ClientValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations that connections using the binary protocol perform on the router. */
public final class BinaryApi {
  private final Opened greeting;
  private final List<RequestType> entries;
  private final RequestTracker tracker;
  private final SessionNumbers numbers;
  private final ServiceSink sink;
  private final RouterLimits limits;
  private final ClientCounters counters;
  private final WireInput input = new WireInput();

  /**
   * The result of an attempt to open a session.
   *
   * @param number the number that the client uses for the session
   * @param session the session as the program sees it; both are meaningless if there is a refusal
   */
  record Admission(ClientValue number, ClientValue session, Optional<Refused> refusal) {}

  public BinaryApi(
      Opened greeting,
      List<RequestType> entries,
      RequestTracker tracker,
      SessionNumbers numbers,
      ServiceSink sink,
      RouterLimits limits,
      ClientCounters counters) {
    this.greeting = greeting;
    this.entries = List.copyOf(entries);
    this.tracker = tracker;
    this.numbers = numbers;
    this.sink = sink;
    this.limits = limits;
    this.counters = counters;
  }

  Optional<String> deployment() {
    return greeting.deployment();
  }

  Catalogue catalogue() {
    return greeting.catalogue();
  }

  Map<String, FieldDetails> details() {
    return greeting.details();
  }

  /** Returns the number of request types in the catalogue. */
  int count() {
    return entries.size();
  }

  /** Returns the reader that all connections reuse for their frames. */
  WireInput input() {
    return input;
  }

  public ClientCounters counters() {
    return counters;
  }

  public MemoryPools memory() {
    return tracker.memory();
  }

  int payloadBytesMax() {
    return limits.payloadBytes();
  }

  long timeoutMillis(Open open) {
    return open.timeoutMillis() == 0
        ? limits.timeoutMillisDefault()
        : Math.min(open.timeoutMillis(), limits.timeoutMillisMax());
  }

  /** Returns the interval at which the credentials of a connection are checked. */
  long authenticationMillis() {
    return limits.connections().authenticationMillis();
  }

  /**
   * Opens a new session or resumes an existing one, whose home may be another router.
   *
   * @param caller the name of the authenticated caller, if the router has rules
   */
  Admission open(Open open, Optional<String> caller, Session.Listener listener) {
    if (tracker.isStopping()) {
      return refused(
          RefusalReason.STOPPING, "this router is shutting down; connect to another router");
    }
    ClientValue number =
        open.session().equals(ClientValue.NOBODY) ? numbers.draw() : open.session();
    ClientValue client = caller.map(name -> SessionNumbers.ofCaller(name, number)).orElse(number);
    if (!numbers.isHome(client)) {
      return open.allReplies()
          ? refused(
              RefusalReason.SESSION,
              "to receive all replies, connect to the session's home router, router-"
                  + numbers.home(client))
          : new Admission(number, client, Optional.empty());
    }
    Optional<Session> session = tracker.session(client);
    if (session.isEmpty()) {
      return refused(
          RefusalReason.SESSION, "the router has too many sessions in use; connect again later");
    }
    session.get().connect(listener, open.allReplies());
    return new Admission(number, client, Optional.empty());
  }

  private static Admission refused(RefusalReason reason, String detail) {
    return new Admission(
        ClientValue.NOBODY, ClientValue.NOBODY, Optional.of(new Refused(0, reason, detail)));
  }

  /**
   * Validates and submits a request.
   *
   * @param fields exactly the request's fields, in the wire encoding
   */
  void submit(
      ClientValue client,
      int number,
      long id,
      long low,
      WireInput fields,
      long timeoutMillis,
      Requester requester)
      throws MalformedFrameException {
    counters.binaryRequests.increment();
    if (fields.left() > limits.payloadBytes()) {
      counters.tooLarge.increment();
      String detail =
          "the request's fields exceed the limit of " + limits.payloadBytes() + " bytes";
      requester.ended(id, new Answer.Refused(RefusalReason.TOO_LARGE, detail));
      return;
    }
    RequestType entry = entries.get(number);
    int from = fields.position();
    entry.rows().fields().pass(fields);
    if (fields.left() > 0) {
      throw new MalformedFrameException("a request has extra bytes after its fields");
    }
    fields.between(from, fields.position());
    Optional<Answer.Refused> violation = entry.refusal(fields);
    if (violation.isPresent()) {
      requester.ended(id, violation.get());
      return;
    }
    if (Wait.is(low)) {
      Wait wait = Wait.of(low);
      ClientValue lane = SessionNumbers.ofLane(wait.lane(), client);
      Submission request = new Submission(id, id, fields, timeoutMillis, requester);
      sink.waiting(entry)
          .ifPresentOrElse(
              waiting -> waiting.submit(Optional.of(lane), entry, request, wait.millis()),
              () -> sink.submit(lane, entry, request));
      return;
    }
    sink.submit(
        client,
        entry,
        new Submission(
            id, Low.fromClient(low, entry.storesAnswer()), fields, timeoutMillis, requester));
  }

  void release(ClientValue client, Release release) {
    sink.release(
        release.lane() == Release.NO_LANE ? client : SessionNumbers.ofLane(release.lane(), client),
        release.low());
  }

  /** Unbinds a closed connection from its session. */
  void close(ClientValue client, Session.Listener listener) {
    if (numbers.isHome(client)) {
      tracker.session(client).ifPresent(session -> tracker.disconnect(session, listener));
    }
  }
}
