package dev.dedalus.operator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.admin.watch.HealthReading;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.apply.InterruptionNotice;
import dev.dedalus.operator.build.Platform;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.OwnedKinds;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.migrate.PortForwardStateTransfer;
import dev.dedalus.operator.migrate.StateTransfer;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.OperatorSettings;
import dev.dedalus.operator.plan.PlanSearch;
import dev.dedalus.operator.plan.PlanningMetrics;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.poll.ScriptedProbe;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.tls.TlsServices;
import dev.dedalus.testcluster.Capability;
import dev.dedalus.testcluster.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.util.ExceptionUtils;

/**
 * A namespace on the test API server with an in-process operator that watches only that namespace.
 * No kubelet runs the pods.
 */
final class OperatorFixture implements AutoCloseable {
  private static final int SECONDS_MAX = 60;

  /** The operator waits a minute after a failure before it tries again. */
  private static final int STEP_SECONDS_MAX = 2 * SECONDS_MAX;

  private static final int STARTS_MAX = 5;
  private static final String IMAGE = "dedalus/node:test";

  /** Short, so that tests do not wait. Use {@link #freezeNotice} to observe an announcement. */
  private static final Duration NOTICE_PERIOD = Duration.ofMillis(500);

  private static final AtomicInteger NAMESPACES = new AtomicInteger();

  /** A protocol that remembers nothing, and needs two pods. */
  static final String ECHO =
      """
      program:
        inline: |
          program echo;
          request ask(id: int) -> said;
          reply said(id: int);
          component server {
            said@c(id) :~ ask(c, id).
          }
      durability: {mode: Ephemeral}
      """;

  private final Config config;
  private final int apiPort;
  private final Optional<AuditLog> audit;
  private final ExecutorService planners = Executors.newFixedThreadPool(1);
  private final ExecutorService workers = Executors.newCachedThreadPool();
  private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
  private final Semaphore reconciles = new Semaphore(0);

  /** The test's own client. */
  final KubernetesClient client;

  /** The operator's namespace. */
  final String namespace;

  /** How operators that are started from now on hand rows from pod to pod. */
  StateTransfer transfer = new PortForwardStateTransfer(InstantSource.system());

  /** What operators that are started from now on take for the time between tries. */
  InstantSource clock = InstantSource.system();

  /** Takes effect when the operator starts. */
  PlanSearch search = PlanCache::plan;

  /** The clock of the poller and the autoscaler. */
  InstantSource sampleClock = InstantSource.system();

  volatile Function<List<Pod>, SortedMap<String, HealthReading>> metricsProbe =
      _ -> new TreeMap<>();

  /** What nodes report about their disks, by pod. A pod without an entry does not answer. */
  final Map<String, StorageStatus> disks = new ConcurrentHashMap<>();

  /** What the nodes report about their progress, by the name of the pod. */
  final Map<String, ProgressStatus> progress = new ConcurrentHashMap<>();

  /** The limit with which the next operator starts. */
  volatile int concurrentUpgrades = 2;

  /** What pods report about their TLS. By default, none answers. */
  volatile Function<Pod, TlsStatus.Answer> tlsProbe = _ -> new TlsStatus.Silent();

  /** How far the clock of certificates is ahead. */
  volatile Duration certificateTimeShift = Duration.ZERO;

  /** Whether later operators refuse open protocols. */
  boolean refusesOpenProtocols;

  /** The user as which later operators act; null for the administrator. */
  @Nullable String user;

  private volatile @Nullable Instant frozenNoticeTime;
  private @Nullable Operator operator;
  private @Nullable ProtocolReconciler reconciler;
  private @Nullable Future<?> ticks;
  private @Nullable RecordingClient recording;

  OperatorFixture(TestCluster cluster, String namespace) {
    this(cluster, namespace, URI.create(config(cluster).getMasterUrl()).getPort());
  }

  /** An operator that reaches the API server by a port of this machine. */
  OperatorFixture(TestCluster cluster, String namespace, int port) {
    this.namespace = namespace;
    Instant start = Instant.now();
    this.audit =
        cluster.has(Capability.AUDIT_LOG)
            ? Optional.of(new AuditLog(cluster.auditLog(), userAgent(), start))
            : Optional.empty();
    this.config = config(cluster);
    this.apiPort = port;
    client = TestClients.builder(config).build();
    Definitions.install(client);
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .serverSideApply();
    startOperator();
  }

  /** A fixture in a namespace of its own, for a test method that runs concurrently with others. */
  static OperatorFixture unique(TestCluster cluster, String prefix) {
    return new OperatorFixture(cluster, prefix + "-" + NAMESPACES.incrementAndGet());
  }

  /** Stops the clock of interruption notices: an announced interruption does not begin. */
  void freezeNotice() {
    frozenNoticeTime = Instant.now();
  }

  /** Lets the clock of interruption notices run again. */
  void resumeNotice() {
    frozenNoticeTime = null;
  }

  private Optional<StorageStatus> disk(Pod pod) {
    return Optional.ofNullable(disks.get(pod.getMetadata().getName()));
  }

  private Instant noticeTime() {
    Instant frozen = frozenNoticeTime;
    return frozen == null ? Instant.now() : frozen;
  }

  /** As administrator. */
  static Config config(TestCluster cluster) {
    try {
      return Config.fromKubeconfig(Files.readString(cluster.kubeconfig()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts an operator that knows nothing of what another did before. */
  void startOperator() {
    startOperator(IMAGE);
  }

  /** The same with another image for nodes. */
  void startOperator(String nodeImage) {
    // A new API server rejects watches while its caches fill, and the SDK then fails to start.
    // In a cluster, the kubelet restarts the operator.
    for (int attempt = 1; ; attempt++) {
      try {
        operator = start(nodeImage);
        return;
      } catch (OperatorException failure) {
        if (attempt == STARTS_MAX) {
          throw new AssertionError(ExceptionUtils.readStackTrace(failure));
        }
      }
    }
  }

  private Operator start(String nodeImage) {
    URI server = URI.create(config.getMasterUrl());
    Config named =
        new ConfigBuilder(config)
            .withUserAgent(userAgent())
            .withImpersonateUsername(user)
            .withMasterUrl(server.getScheme() + "://" + server.getHost() + ":" + apiPort)
            .build();
    RecordingClient mine = RecordingClient.of(named);
    recording = mine;
    PodPoller poller =
        new PodPoller(
            protocol -> Fetch.pods(mine.client(), protocol),
            new ScriptedProbe(
                pod -> tlsProbe.apply(pod),
                this::disk,
                pod -> Optional.ofNullable(progress.get(pod.getMetadata().getName())),
                pods -> metricsProbe.apply(pods)),
            workers,
            sampleClock);
    Metrics metrics =
        new Metrics() {
          @Override
          public void reconciliationFinished(
              HasMetadata resource, RetryInfo retryInfo, Map<String, Object> metadata) {
            reconciles.release();
          }
        };
    AsyncPlanner planner =
        new AsyncPlanner(
            planners, Duration.ofSeconds(60), new PlanningMetrics(new SimpleMeterRegistry()));
    Operator starting =
        new Operator(overrider ->
            overrider
                .withKubernetesClient(mine.client())
                .withMetrics(metrics)
                // By default stop() does not wait, and a late write would reach the next operator.
                .withReconciliationTerminationTimeout(Duration.ofSeconds(SECONDS_MAX)));
    reconciler =
        new ProtocolReconciler(
            new OperatorSettings(
                nodeImage,
                "dedalus/operator:test",
                Duration.ofSeconds(60),
                Platform.KUBERNETES,
                refusesOpenProtocols,
                concurrentUpgrades),
            planner,
            PlanCache.checks(),
            search,
            new MigrationTasks(workers, workers, clock, transfer),
            new Autoscaler(sampleClock),
            poller,
            new TlsServices(
                new SimpleMeterRegistry(), () -> Instant.now().plus(certificateTimeShift)),
            new InterruptionNotice(this::noticeTime, NOTICE_PERIOD),
            new ReconcileMetrics(new SimpleMeterRegistry(), InstantSource.system()),
            InstantSource.system());
    starting.register(reconciler, configuration -> configuration.settingNamespace(namespace));
    starting.start();
    ticks =
        ticker.scheduleWithFixedDelay(
            poller::tick, 0, PodPoller.TICK.toMillis(), TimeUnit.MILLISECONDS);
    return starting;
  }

  private String userAgent() {
    return "operator-of-" + namespace;
  }

  /** Starts no further reconcile, and returns whether the running ones have finished in time. */
  boolean drainOperator(Duration limit) {
    return Objects.requireNonNull(reconciler).drain(limit);
  }

  void stopOperator() {
    assertTrue(drainOperator(Duration.ofSeconds(SECONDS_MAX)), "a reconcile does not finish");
    Objects.requireNonNull(ticks).cancel(false);
    Operator stopping = Objects.requireNonNull(operator);
    // The SDK leaves its scheduler running, whose thread wakes up every 10 ms.
    ScheduledExecutorService scheduler =
        stopping.getConfigurationService().getExecutorServiceManager().scheduledExecutorService();
    stopping.stop();
    scheduler.shutdownNow();
  }

  /** What the operator has sent so far that may change something. */
  List<String> writes() {
    return Objects.requireNonNull(recording).writes();
  }

  /** The same as the API server has it; empty where it keeps no audit log. */
  Optional<AuditLog> audit() {
    return audit;
  }

  /** Asserts that the operator has sent fewer requests than this since the fixture was created. */
  void assertFewRequests(int most) throws IOException {
    if (audit.isPresent()) {
      List<String> requests = audit.get().requests();
      assertFalse(requests.isEmpty());
      assertTrue(requests.size() < most, requests.size() + " requests");
    }
  }

  /** Returns when the operator has looked at a protocol once more, whatever for. */
  void awaitReconcile(Runnable cause) throws InterruptedException {
    reconciles.drainPermits();
    cause.run();
    assertTrue(reconciles.tryAcquire(SECONDS_MAX, TimeUnit.SECONDS), "no reconcile");
  }

  /** Makes a protocol, or changes the one there is. */
  ProtocolResource apply(String name, String spec) {
    client.resource(text(name, spec)).fieldManager("test").forceConflicts().serverSideApply();
    return protocol(name);
  }

  /** Makes a protocol that is not there yet. */
  void create(String name, String spec) {
    client.resource(text(name, spec)).create();
  }

  /** A spec with goals and no workload has binary clients, for which a few pods get rewrites. */
  private String text(String name, String spec) {
    boolean needsClients = spec.contains("goals:") && !spec.contains("workload:");
    String whole = needsClients ? "workload: {transport: Binary}\n" + spec : spec;
    return """
    apiVersion: dedalus.dev/v1alpha1
    kind: DedalusProtocol
    metadata: {name: %s, namespace: %s}
    spec:
    %s
    """
        .formatted(name, namespace, whole.indent(2));
  }

  ProtocolResource protocol(String name) {
    return Objects.requireNonNull(
        client.resources(ProtocolResource.class).inNamespace(namespace).withName(name).get());
  }

  ProtocolResource await(String name, Predicate<ProtocolResource> condition) {
    try {
      return client
          .resources(ProtocolResource.class)
          .inNamespace(namespace)
          .withName(name)
          .waitUntilCondition(
              protocol -> protocol != null && condition.test(protocol),
              SECONDS_MAX,
              TimeUnit.SECONDS);
    } catch (KubernetesClientTimeoutException timeout) {
      throw new AssertionError("timed out; the status is " + protocol(name).getStatus(), timeout);
    }
  }

  /** Waits for something that the operator does with a protocol. */
  void await(String name, CountDownLatch done) throws InterruptedException {
    assertTrue(
        done.await(STEP_SECONDS_MAX, TimeUnit.SECONDS),
        () -> protocol(name).getStatus().toString());
  }

  /** Waits until a condition is so, for a reason, about the newest spec. */
  Condition await(String name, ConditionType type, Reason reason) {
    ProtocolResource found =
        await(
            name,
            protocol ->
                protocol.getStatus().observedGeneration() == protocol.getMetadata().getGeneration()
                    && protocol.getStatus().conditions().stream()
                        .anyMatch(one ->
                            one.type().equals(type.name())
                                && one.isTrue()
                                && one.reason().equals(reason.name())));
    return condition(found, type);
  }

  static Condition condition(ProtocolResource protocol, ConditionType type) {
    return protocol.getStatus().conditions().stream()
        .filter(one -> one.type().equals(type.name()))
        .findFirst()
        .orElseThrow();
  }

  List<PlanResource> plans() {
    return client.resources(PlanResource.class).inNamespace(namespace).list().getItems();
  }

  PlanResource plan(@Nullable String name) {
    return Objects.requireNonNull(
        client.resources(PlanResource.class).inNamespace(namespace).withName(name).get());
  }

  /** What a protocol owns, but for plans and their ConfigMaps. */
  List<HasMetadata> objects(String protocol) {
    return OwnedKinds.ALL.stream()
        .flatMap(kind ->
            client
                .resources(kind)
                .inNamespace(namespace)
                .withLabel("dedalus.dev/protocol", protocol)
                .list()
                .getItems()
                .stream())
        .map(HasMetadata.class::cast)
        .toList();
  }

  /** How many pods its StatefulSets want. */
  int pods(String protocol) {
    return objects(protocol).stream()
        .filter(StatefulSet.class::isInstance)
        .mapToInt(set -> ((StatefulSet) set).getSpec().getReplicas())
        .sum();
  }

  /** Changes a Service in a way that concerns nobody, which makes the operator look. */
  void touch(String service) {
    client
        .services()
        .inNamespace(namespace)
        .withName(service)
        .edit(found -> {
          Map<String, String> annotations = found.getMetadata().getAnnotations();
          annotations.merge("example.com/touched", "x", String::concat);
          return found;
        });
  }

  /** Waits for an event whose note contains a text. */
  void awaitEvent(String reason, String text) throws Exception {
    CompletableFuture<String> seen = new CompletableFuture<>();
    ResourceEventHandler<Event> handler =
        new ResourceEventHandler<>() {
          @Override
          public void onAdd(Event event) {
            if (reason.equals(event.getReason()) && event.getNote().contains(text)) {
              seen.complete(event.getNote());
            }
          }

          @Override
          public void onUpdate(Event before, Event event) {}

          @Override
          public void onDelete(Event event, boolean unknown) {}
        };
    try (var _ = client.events().v1().events().inNamespace(namespace).inform(handler)) {
      seen.get(SECONDS_MAX, TimeUnit.SECONDS);
    }
  }

  /** Notes of a protocol's events with this reason, the oldest first. */
  List<String> events(String protocol, String reason) {
    return eventsInOrder(protocol, reason).map(Event::getNote).toList();
  }

  /** Notes of a protocol's Warning events with this reason, the oldest first. */
  List<String> warnings(String protocol, String reason) {
    return eventsInOrder(protocol, reason)
        .filter(event -> "Warning".equals(event.getType()))
        .map(Event::getNote)
        .toList();
  }

  /** The API server lists events by their names, which are random. */
  private Stream<Event> eventsInOrder(String protocol, String reason) {
    return client.events().v1().events().inNamespace(namespace).list().getItems().stream()
        .filter(event -> reason.equals(event.getReason()))
        .filter(event -> event.getRegarding().getName().equals(protocol))
        .sorted(Comparator.comparing(event -> event.getEventTime().getTime()));
  }

  /** Makes all pods ready, as a kubelet would, until the protocol is. */
  ProtocolResource makeReady(String name) {
    return FakeKubelet.makeReady(this, name);
  }

  @Override
  public void close() {
    stopOperator();
    ticker.shutdownNow();
    planners.shutdownNow();
    workers.shutdownNow();
    client.namespaces().withName(namespace).delete();
    client.close();
  }
}
