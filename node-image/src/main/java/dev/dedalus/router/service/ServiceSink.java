package dev.dedalus.router.service;

import dev.dedalus.client.FlushPass;
import dev.dedalus.client.RefusalReason;
import dev.dedalus.courier.Courier;
import dev.dedalus.courier.Low;
import dev.dedalus.courier.ReplyMerger;
import dev.dedalus.courier.ShardStatus;
import dev.dedalus.frame.WireInput;
import dev.dedalus.health.SingleWriterCounter;
import dev.dedalus.placement.Placement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.NodeLinks;
import dev.dedalus.router.request.RequestPath;
import dev.dedalus.router.request.RequestSink;
import dev.dedalus.router.request.RequestType;
import dev.dedalus.router.request.Requester;
import dev.dedalus.router.request.Session;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.Submission;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToRouter.Notification;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the features of a {@code service} to a sink: waiters, the courier, releases of answers, and
 * reads from all shards. Used by one thread.
 */
public final class ServiceSink implements RequestSink {
  private static final Answer.Refused OUTBOX_FULL =
      new Answer.Refused(
          RefusalReason.BUSY,
          "too many messages wait for their execution; the request was not sent, retry it later");

  private final RequestSink next;
  private final RequestPath path;
  private final CreditLedger credit;
  private final ServerChannels channels;
  private final ClientValue self;

  private final WaitingRequests waiting;
  private final Optional<AnswerReleases> releases;
  private final Optional<Courier> courier;
  private final Optional<DeadLetters> deadLetters;
  private final Map<String, Declaration.Reply> replies;
  private final ServiceContract contract;
  private final BitSet spanning = new BitSet();
  private final int shards;
  private @Nullable Session reads;
  private Optional<String> exceededQuota = Optional.empty();
  private boolean isCongested;

  /** The messages that this router has delivered, and its waiters, for any thread. */
  public final SingleWriterCounter delivered = new SingleWriterCounter();

  public final SingleWriterCounter waiters = new SingleWriterCounter();

  public ServiceSink(
      Placement placement,
      RequestSink next,
      RequestPath path,
      SessionNumbers numbers,
      NodeLinks nodes,
      CreditLedger credit,
      FlushPass pass) {
    CheckedProgram program = placement.program();
    this.contract = ServiceContract.of(program);
    this.next = next;
    this.path = path;
    this.credit = credit;
    this.shards = placement.shards();
    this.channels = new ServerChannels(placement, nodes, path);
    this.self = numbers.draw();

    this.replies = ReplyMerger.declarations(program);
    this.waiting = new WaitingRequests(contract, path, numbers, this, channels.of(self), pass);
    this.releases =
        Optional.of(RouterProtocol.name(ToServer.Release.class))
            .filter(contract.channels()::contains)
            .map(_ -> new AnswerReleases(channels.of(self), credit, shards));
    this.courier =
        Optional.of(contract)
            .filter(ServiceContract::needsCourier)
            .map(_ ->
                new Courier(
                    contract, shards, numbers.rank(), channels.of(self), credit, path::nowMillis));
    this.deadLetters = courier.map(one -> new DeadLetters(placement, path, numbers, channels, one));
    for (int number = 0; number < program.requests().size(); number++) {
      spanning.set(
          number, ReplyMerger.isNeededBy(program, program.requests().get(number).relation()));
    }
    if (!spanning.isEmpty()) {
      reads = path.session(numbers.draw()).orElseThrow();
      reads.connect(_ -> {}, false);
    }
  }

  @Override
  public void submit(RequestType entry, WireInput fields, long timeoutMillis, Requester requester) {
    if (!intercept(entry, 1, fields, timeoutMillis, requester)) {
      next.submit(entry, fields, timeoutMillis, requester);
    }
  }

  @Override
  public void submit(ClientValue client, RequestType entry, Submission request) {
    if (!intercept(
        entry, request.id(), request.fields(), request.timeoutMillis(), request.requester())) {
      next.submit(client, entry, request);
    }
  }

  @Override
  public void submitFor(
      String caller, RequestType entry, WireInput fields, long timeoutMillis, Requester requester) {
    if (!intercept(entry, 1, fields, timeoutMillis, requester)) {
      next.submitFor(caller, entry, fields, timeoutMillis, requester);
    }
  }

  /** Serves or refuses a request, or returns false. */
  private boolean intercept(
      RequestType entry, long id, WireInput fields, long timeoutMillis, Requester requester) {
    if (reads != null && spanning.get(entry.number())) {
      new AllShardsRead(
              path, reads, entry, new Submission(id, id, fields, timeoutMillis, requester), replies)
          .start();
      return true;
    }
    if (!isCongested || !contract.senders().contains(entry.form().name()) || path.isCuttingOver()) {
      return false;
    }
    if (exceededQuota.isPresent() && !entry.request().exemptFromQuota()) {
      path.counters().errors(RefusalReason.QUOTA).increment();
      requester.ended(
          id,
          new Answer.Refused(
              RefusalReason.QUOTA,
              exceededQuota.get()
                  + "; this request can send a message there, so this attempt was not sent"));
      return true;
    }
    boolean isFull =
        courier.orElseThrow().refusesSenders()
            || courier.orElseThrow().status(path.shard(entry, fields)).isOutboxFull();
    if (isFull) {
      path.counters().refused.increment();
      requester.ended(id, OUTBOX_FULL);
    }
    return isFull;
  }

  @Override
  public boolean isStopping() {
    return next.isStopping();
  }

  /** Returns the waiting requests, if this type of request can wait. */
  public Optional<WaitingRequests> waiting(RequestType entry) {
    return Optional.of(waiting).filter(_ -> entry.details().canWait());
  }

  /** Returns the waiting requests of all types. */
  public WaitingRequests waiting() {
    return waiting;
  }

  /** Ends a session's waits below a low, and lets a service free the answers below it. */
  public void release(ClientValue session, long low) {
    waiting.cancel(session, low);
    releases.ifPresent(all -> all.add(session, low));
  }

  /** Returns the dead letters, if the program has channels or timers. */
  public Optional<DeadLetters> deadLetters() {
    return deadLetters;
  }

  public Optional<Courier> courier() {
    return courier;
  }

  /** Handles a reply of the {@link RouterProtocol} from the node with this name. */
  public void received(String from, int shard, ClientValue session, String reply, Row row) {
    switch (RouterProtocol.read(contract, reply, row)) {
      case ToRouter.NotYet(long id, long low) ->
          path.withheld(from, shard, session, id, Low.WaitAttempt.decode(low));
      case ToRouter.Mail mail when !session.equals(self) ->
          deadLetters.ifPresent(letters -> letters.received(session, mail));
      // Only a review has a session of its own. Other sessions ended with an earlier process.
      case ToRouter _ when !session.equals(self) -> {}
      case Notification notification -> waiting.received(shard, notification);
      case ToRouter other -> activeCourier().received(shard, other);
    }
  }

  /** A migration may wait for the replicas to reach the same position. */
  private Courier activeCourier() {
    courier.orElseThrow().rest(path.isCuttingOver() || isStopping());
    return courier.orElseThrow();
  }

  /** Runs what is due. Call this after the clock has advanced. */
  public void advance() {
    waiting.advance();
    waiters.set(waiting.size());
    if (releases.isPresent() && !path.isCuttingOver()) {
      releases.get().advance(path.nowMillis());
    }
    if (courier.isPresent()) {
      activeCourier().advance();
      delivered.set(courier.get().delivered());
      exceededQuota =
          IntStream.range(0, shards)
              .boxed()
              .flatMap(shard -> Stream.ofNullable(credit.shard(shard).exceeded()))
              .findFirst();
      isCongested =
          exceededQuota.isPresent()
              || courier.get().refusesSenders()
              || IntStream.range(0, shards)
                  .mapToObj(courier.get()::status)
                  .anyMatch(ShardStatus::isOutboxFull);
    }
  }
}
