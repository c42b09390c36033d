package dev.dedalus.router;

import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.client.FlushPass;
import dev.dedalus.cutover.RouterCommands;
import dev.dedalus.frame.MalformedFrameException;
import dev.dedalus.health.HealthServer;
import dev.dedalus.health.Log;
import dev.dedalus.health.ProcessMetrics;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.process.PortAnnouncement;
import dev.dedalus.quota.CreditLedger;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.ClientCounters;
import dev.dedalus.router.request.ProgramRejection;
import dev.dedalus.router.request.RequestTracker;
import dev.dedalus.router.request.SessionNumbers;
import dev.dedalus.router.request.TimerWheel;
import dev.dedalus.router.service.WaitNotices;
import dev.dedalus.router.succession.PredecessorConnection;
import dev.dedalus.router.succession.Successors;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.transport.Epoch;
import dev.dedalus.transport.LinkProbe;
import dev.dedalus.transport.NetworkSettings;
import dev.dedalus.transport.OversizedReply;
import dev.dedalus.transport.PeerNetwork;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.Receiver;
import dev.dedalus.transport.ReplyPaths;
import dev.dedalus.transport.RouterChannels;
import dev.dedalus.transport.RouterRelations;
import dev.dedalus.transport.RowSink;
import dev.dedalus.transport.WireMessage;
import dev.dedalus.transport.WireRelations;
import dev.dedalus.transport.address.AddressBook;
import dev.dedalus.transport.tls.PeerTls;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value.ClientValue;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A running router. One thread serves its peers, its clients and its timers. */
final class RouterProcess
    implements Receiver, InboundDecoder.Listener, RouterCommands.Router, AutoCloseable {
  private static final Optional<String> STOPPING = Optional.of("is shutting down");

  /** How long {@link #hold} waits for the requests in flight. */
  private static final long HOLD_MILLIS_MAX = 150;

  private static final long GREETING_PERIOD_MILLIS = 100;

  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EventLoop loop = group.next();
  private final RouterSettings settings;
  private final Log log;
  private final WireRelations relations;
  private final PeerNetwork network;
  private final PeerLinks peers;
  private final InboundDecoder decoder;
  private final CreditLedger credit;
  private final RouterCore core;
  private final RequestTracker tracker;
  private final Successors successors;
  private final Supplier<ChannelHandler> predecessors;
  private final ClientServer clients;
  private final HealthServer health;
  private final CompletableFuture<String> outlived = new CompletableFuture<>();
  private volatile boolean hasAddresses;
  private volatile boolean isStopping;
  private String sender = "";
  private volatile Optional<String> waitsFor =
      Optional.of("is waiting for the addresses of its peers");

  private RouterProcess(RouterSettings settings, Optional<PeerTls> peerTls, Log log)
      throws IOException {
    this.settings = settings;
    this.log = log;
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    FlushPass pass = new FlushPass(loop);
    this.relations = new WireRelations(settings.placement());
    SecureRandom random = new SecureRandom();
    Epoch epoch = Epoch.starting(System.currentTimeMillis(), random);
    NetworkSettings peering =
        NetworkSettings.of(settings.planHash(), settings.name(), epoch, settings.port())
            .withTls(peerTls)
            .withDeployment(settings.deployment())
            .withInputs(ExternalInputs.ofRouter(settings.placement()))
            .withSecret(TransferSecret.of(System.getenv()));
    this.network = new PeerNetwork(loop, peering, relations, this, registry, log);
    this.credit = CreditLedger.of(settings.placement(), network::queryQuota);
    this.peers = new PeerLinks(network, relations, pass, credit);
    long startNanos = System.nanoTime();

    SessionNumbers numbers = new SessionNumbers(settings.router(), settings.routers(), random);
    this.core =
        new RouterCore(
            settings.placement(),
            settings.deployment(),
            settings.effectiveLimits(),
            numbers,
            new RouterCore.Peers(peers, peers, credit),
            pass);
    this.tracker = core.tracker();
    this.decoder = new InboundDecoder(relations, core.replies(), this);
    this.successors =
        new Successors(
            settings.name(),
            loop,
            new RouterChannels(network),
            pass,
            core.greeting(),
            core.replies(),
            tracker.cutover());
    ClientCounters counters = new ClientCounters();
    registerMetrics(registry, counters);

    core.sink()
        .waiting()
        .announceTo(new WaitNotices(settings.router(), settings.routers(), peers)::send);
    RouterMetrics.registerService(registry, core.sink(), settings.placement().shards());
    this.predecessors =
        () ->
            new PredecessorConnection(
                core.greeting(), core.requests(), core.sink(), pass, tracker.memory().unread());
    network.listen();

    this.clients =
        new ClientServer(
            group,
            settings.clientPort(),
            settings.origins(),
            core.httpApi(counters),
            core.binaryApi(counters),
            pass,
            settings.security());
    // No client knows a port that the router has chosen, so it needs no protection.
    if (!settings.listensLater() || settings.clientPort() == 0) {
      clients.listenNow();
    }
    settings.security().start(ServiceContract.permissions(settings.placement().program()));
    this.health = startHealthServer(peerTls, registry);
    startClock(startNanos);
  }

  private void registerMetrics(PrometheusMeterRegistry registry, ClientCounters counters) {
    RouterMetrics.register(registry, tracker, counters, peers.passes());
    if (settings.placement().program().sharding().isDeclared()) {
      tracker.counters().keyRanges.register(registry);
    }
    RouterMetrics.registerSecurity(registry, settings.security(), counters);
    Thread thread = CompletableFuture.supplyAsync(Thread::currentThread, loop).join();
    ProcessMetrics.registerWork(registry, List.of(thread));
  }

  /** Health checks share the router's thread, so a stuck router fails them. */
  private HealthServer startHealthServer(
      Optional<PeerTls> peerTls, PrometheusMeterRegistry registry) throws IOException {
    return HealthServer.start(
        group,
        settings.healthPort(),
        () -> true,
        () -> isStopping ? STOPPING : waitsFor,
        Optional::empty,
        () -> new TlsStatus(peerTls.map(PeerTls::status), settings.security().status()),
        new LinkProbe(network, loop).addTo(() -> RouterProgress.of(registry)),
        registry::scrape);
  }

  private void startClock(long startNanos) {
    var _ =
        loop.scheduleAtFixedRate(
            () -> advance(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos)),
            TimerWheel.TICK_MILLIS,
            TimerWheel.TICK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /**
   * Starts a router. Its ports are bound when this method returns.
   *
   * @param peerTls the credentials of the peer port, or empty for plaintext
   * @param log receives log messages
   * @throws IOException if a port is in use
   */
  static RouterProcess start(RouterSettings settings, Optional<PeerTls> peerTls, Log log)
      throws IOException {
    return new RouterProcess(settings, peerTls, log);
  }

  private void advance(long nowMillis) {
    if (hasAddresses) {
      credit.advance(nowMillis);
    }
    core.advance(nowMillis, hasAddresses);
  }

  @Override
  public void linkBroken() {
    peers.broken();
  }

  @Override
  public void routerLinkChanged() {
    core.forwarder().review();
  }

  @Override
  public void met(String peer) {
    if (peers.routerNumber(peer) >= 0) {
      core.forwarder().started(peers.routerNumber(peer));
    }
  }

  @Override
  public Optional<ChannelHandler> predecessorConnected() {
    return Optional.of(predecessors.get());
  }

  @Override
  public void quotaGranted(String node, QuotaGrant grant) {
    credit.granted(node, grant);
    tracker.creditChanged();
  }

  /** Returns the router's name and ports. */
  PortAnnouncement announcement() {
    return new PortAnnouncement(
        settings.name(),
        network.port(),
        health.port(),
        OptionalInt.of(clients.port()),
        OptionalInt.empty());
  }

  /** Supplies the peer addresses. The router becomes ready once replies can reach it. */
  void connect(AddressBook addresses) {
    network.addresses(addresses);
    hasAddresses = true;
    ReplyPaths paths = new ReplyPaths(network, ReplyPaths.senders(settings.placement()));
    loop.execute(() -> awaitNodes(paths, 0));
    // The other routers learn from these connections that this router serves its sessions.
    loop.execute(() ->
        IntStream.range(0, settings.routers())
            .filter(router -> router != settings.router())
            .forEach(peers::watch));
  }

  private void awaitNodes(ReplyPaths paths, long waitedMillis) {
    paths.greet();
    waitsFor = paths.awaited(waitedMillis).map("is waiting for a connection from "::concat);
    if (waitsFor.isPresent() && !isStopping) {
      var _ =
          loop.schedule(
              () -> awaitNodes(paths, waitedMillis + GREETING_PERIOD_MILLIS),
              GREETING_PERIOD_MILLIS,
              TimeUnit.MILLISECONDS);
    }
  }

  /** Binds the client port, if it is not bound yet. May be called from any thread. */
  @Override
  public CompletableFuture<Void> listen() {
    return clients.listen();
  }

  /**
   * Connects to the routers of the next plan; see {@link Successors#connect}. May be called from
   * any thread.
   *
   * @param addresses {@code host:port} of the peer ports of router-0, router-1 and so on
   */
  @Override
  public CompletableFuture<Void> connectSuccessors(String planHash, List<String> addresses) {
    return onLoop(() ->
        tracker.cutover().isForwarding() && successors.count() > 0
            ? CompletableFuture.completedFuture(null)
            : successors.connect(
                planHash, addresses.stream().map(AddressBook.Address::parse).toList()));
  }

  /** Undoes {@link #connectSuccessors}, unless forwarding. May be called from any thread. */
  @Override
  public void dropSuccessors() {
    loop.execute(() -> {
      if (!tracker.cutover().isForwarding()) {
        successors.drop();
      }
    });
  }

  /**
   * Queues new requests. The future completes when the requests in flight are answered, or after
   * 150 ms. May be called from any thread.
   */
  @Override
  public CompletableFuture<Void> hold() {
    return onLoop(() -> {
      core.hold();
      CompletableFuture<Void> quiet = new CompletableFuture<>();
      awaitQuiet(quiet, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS_MAX));
      return quiet;
    });
  }

  private void awaitQuiet(CompletableFuture<Void> quiet, long untilNanos) {
    if (System.nanoTime() - untilNanos >= 0 || !core.awaitsAnswers()) {
      quiet.complete(null);
    } else {
      var _ = loop.schedule(() -> awaitQuiet(quiet, untilNanos), 2, TimeUnit.MILLISECONDS);
    }
  }

  /** Ends a hold, unless forwarding. May be called from any thread. */
  @Override
  public void resume() {
    loop.execute(core::resume);
  }

  /**
   * Sends the held and all later requests to the next plan, irreversibly. They wait while no
   * successor is connected. May be called from any thread.
   */
  @Override
  public CompletableFuture<Void> forward() {
    return CompletableFuture.runAsync(() -> core.forward(successors), loop);
  }

  @Override
  public CompletableFuture<Void> awaitRequests() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    loop.execute(() -> awaitRequests(ended, System.nanoTime()));
    return ended;
  }

  private void awaitRequests(CompletableFuture<Void> ended, long beforeNanos) {
    if (tracker.hasRequestFromBefore(beforeNanos)) {
      var _ = loop.schedule(() -> awaitRequests(ended, beforeNanos), 5, TimeUnit.MILLISECONDS);
    } else {
      ended.complete(null);
    }
  }

  private CompletableFuture<Void> onLoop(Supplier<CompletableFuture<Void>> action) {
    return CompletableFuture.completedFuture(action).thenComposeAsync(Supplier::get, loop);
  }

  /** Returns a future that completes with a message if a newer process supersedes this router. */
  CompletableFuture<String> outlived() {
    return outlived;
  }

  @Override
  public void outlived(String sentence) {
    outlived.complete(sentence);
  }

  /**
   * Becomes not ready, shuts down gracefully, and blocks until that is done.
   *
   * @param answersMax how long to serve clients; the remaining requests then time out
   */
  void drain(Duration answersMax) {
    isStopping = true;
    Consumer<String> announceExit =
        name ->
            IntStream.of(peers.routerNumber(name))
                .filter(router -> router >= 0)
                .forEach(core.forwarded()::announceExit);
    new RouterDrain(
            loop,
            clients,
            tracker,
            core.sink().waiting(),
            core.forwarder(),
            network,
            announceExit,
            log)
        .run(answersMax);
  }

  @Override
  public void close() {
    isStopping = true;
    clients.close();
    settings.security().close();
    health.close();
    network.close();
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  @Override
  public Optional<RowSink> rows(String from) {
    sender = from;
    peers.stage();
    return Optional.of(decoder);
  }

  @Override
  public void arrived(String from, WireMessage message) {
    throw new IllegalStateException("a router decodes messages through its row sink");
  }

  @Override
  public void replied(int shard, ClientValue client, long id, Answer.Replied answer) {
    tracker.replied(sender, shard, client, id, answer);
  }

  @Override
  public void notified(int shard, ClientValue client, String reply, Row row) {
    core.sink().received(sender, shard, client, reply, row);
  }

  @Override
  public void rejected(int shard, ClientValue client, ProgramRejection rejection) {
    tracker.rejected(shard, client, rejection.id(), rejection.refusal());
  }

  @Override
  public void arrived(String relation, Row row) {
    try {
      if (relation.equals(RouterRelations.REQUEST.name())) {
        core.forwarded().requested(row);
      } else if (relation.equals(RouterRelations.ANSWER.name())) {
        answered(row);
      } else {
        log.warn("dropped a message from " + sender + ": routers do not accept " + relation);
      }
    } catch (MalformedFrameException e) {
      log.warn("dropped a malformed message from " + sender + ": " + e.getMessage());
    }
  }

  private void answered(Row row) throws MalformedFrameException {
    if (OversizedReply.isNotice(row)) {
      OversizedReply reply = OversizedReply.read(relations, row);
      tracker.replyTooLarge(
          relations.shardOf(reply.tag()),
          reply.client(),
          reply.id(),
          relations.relation(relations.relationOf(reply.tag())).name());
    } else if (peers.routerNumber(sender) >= 0) {
      WaitNotices.read(row).ifPresent(core.sink().waiting()::wake);
      core.forwarder().answered(peers.routerNumber(sender), row);
    }
  }
}
