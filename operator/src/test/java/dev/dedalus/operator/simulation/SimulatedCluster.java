package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.ObjectStore.name;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.dedalus.admin.health.TlsStatus;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Condition;
import dev.dedalus.crds.status.ConditionType;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.ProtocolReconciler;
import dev.dedalus.operator.ReconcileMetrics;
import dev.dedalus.operator.Samples;
import dev.dedalus.operator.ShardedStore;
import dev.dedalus.operator.apply.InterruptionNotice;
import dev.dedalus.operator.migrate.MigrationTasks;
import dev.dedalus.operator.plan.AsyncPlanner;
import dev.dedalus.operator.plan.PlanningMetrics;
import dev.dedalus.operator.poll.PodPoller;
import dev.dedalus.operator.poll.ScriptedProbe;
import dev.dedalus.operator.scale.Autoscaler;
import dev.dedalus.operator.scale.SimulatedLoad;
import dev.dedalus.operator.tls.TlsServices;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One protocol with its operator. Every step checks the invariants:
 *
 * <ul>
 *   <li>The last copy of an acknowledged write is deleted only if the user has released it.
 *   <li>The operator neither stops a pod whose data would be deleted, nor lets it be evicted.
 *   <li>If {@code Ready} has been true for a minute, every acknowledged write can be read.
 * </ul>
 */
final class SimulatedCluster {
  static final String NAME = "store";

  /** Part of the name of every server's pod, claim and StatefulSet. */
  static final String SERVERS = "store-store-";

  /** An edit that restarts all pods. */
  static final String RESTART = "pods: {podTemplate: {annotations: {restart: first}}}";

  /** An edit that splits each server into several pods. */
  static final String GROW = "goals: {maxPods: " + ShardedStore.LARGE + "}";

  private static final Duration STEP = Duration.ofSeconds(5);
  static final int STEPS_PER_MINUTE = 12;
  private static final int STEPS_MAX = 120;

  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private final InstantSource clock = () -> now;
  final ObjectStore store = new ObjectStore(clock);
  final Restrictions restrictions = new Restrictions();
  final Controllers controllers =
      new Controllers(store, restrictions, new HashMap<>(), this::checkStop);
  final Servers servers;
  final SimulatedLoad load = new SimulatedLoad();

  /** The reconciles after which {@code Ready} was not true. */
  int unreadyReconciles;

  /** Whether every step checks that clients get answers. */
  boolean mustServe;

  private final InMemoryApi api = new InMemoryApi(store, restrictions);
  private final Deque<Runnable> background = new ArrayDeque<>();
  private final Set<String> releasedClaims = new HashSet<>();
  private final Set<String> deletedAfterStop = new HashSet<>();
  private Release release = Release.CURRENT;
  private PodPoller poller;
  private ProtocolReconciler reconciler;
  private long seenEvents;
  private Instant requeue = Instant.MAX;
  private int misleadingSteps;
  private boolean hasHadPlan;

  /** Creates the protocol with further fields in its spec, and waits until it has data. */
  SimulatedCluster(String fields) {
    servers = new Servers(store, clock);
    startOperator();
    create(
        yaml("{" + ShardedStore.withPods(ShardedStore.SMALL) + ", " + ShardedStore.ASSUMED + "}"));
    // Certificates would take most of the time.
    edit("tls: {peers: Disabled}");
    edit(fields);
    awaitReady();
  }

  /** Creates the protocol with these fields under an operator of any release. */
  SimulatedCluster(Release release, String spec) {
    servers = new Servers(store, clock);
    this.release = release;
    startOperator();
    create(yaml("{" + spec + "}"));
    awaitReady();
  }

  /** Replaces the operator, as an upgrade of its chart does. */
  void install(Release other) {
    release = other;
    startOperator();
  }

  /** Protocols that the operator sees, but that are not simulated. */
  List<ProtocolResource> otherProtocols() {
    return api.otherProtocols;
  }

  private void startOperator() {
    background.clear();
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    Consumer<ResourceID> wake = _ -> requeue = now;
    poller =
        new PodPoller(
            _ -> store.list(Pod.class),
            new ScriptedProbe(
                _ -> new TlsStatus.Silent(),
                servers::storage,
                servers::progress,
                pods -> load.read(pods, now)),
            background::add,
            clock);
    AsyncPlanner planner =
        new AsyncPlanner(
            background::add, release.settings().planningBudget(), new PlanningMetrics(registry));
    MigrationTasks migrations =
        new MigrationTasks(background::add, background::add, clock, servers);
    poller.listen(wake);
    planner.listen(wake);
    migrations.listen(wake);
    reconciler =
        new ProtocolReconciler(
            release.settings(),
            planner,
            release.checks(),
            release.search(),
            migrations,
            new Autoscaler(clock),
            poller,
            new TlsServices(registry, clock),
            new InterruptionNotice(clock, InterruptionNotice.DEFAULT_PERIOD),
            new ReconcileMetrics(registry, clock),
            clock);
    requeue = now;
  }

  /** Lets the operator crash after so many writes, and starts another. */
  void restartOperator(int writes) {
    api.writesLeft = writes;
    reconcile();
    api.writesLeft = Integer.MAX_VALUE;
    servers.abandon(ResourceID.fromResource(protocol()));
    startOperator();
  }

  void create(JsonNode spec) {
    hasHadPlan = false;
    ProtocolResource protocol = new ProtocolResource();
    protocol.getMetadata().setName(NAME);
    protocol.getMetadata().setNamespace("test");
    protocol.setSpec(Samples.withClients(spec));
    store.put(protocol);
  }

  /** Merges YAML into the spec. */
  void edit(String fields) {
    store.merge(protocol(), JsonNodeFactory.instance.objectNode().set("spec", yaml(fields)));
  }

  /** Replaces the whole spec. */
  void replaceSpec(JsonNode spec) {
    edit("null");
    store.merge(
        protocol(), JsonNodeFactory.instance.objectNode().set("spec", Samples.withClients(spec)));
  }

  /** Whether a router is ready, and the servers have every acknowledged write. */
  boolean serves() {
    return servers.isReadable()
        && store.list(Pod.class).stream()
            .anyMatch(pod -> name(pod).contains("router") && Readiness.isPodReady(pod));
  }

  /** The notes of the events with a reason. */
  List<String> events(String reason) {
    return api.events.stream()
        .filter(one -> one.getReason().equals(reason))
        .map(Event::getNote)
        .toList();
  }

  /** The notes of the warnings with a reason. */
  List<String> warnings(Reason reason) {
    return api.events.stream()
        .filter(one -> one.getType().equals("Warning") && one.getReason().equals(reason.name()))
        .map(Event::getNote)
        .toList();
  }

  private static JsonNode yaml(String text) {
    try {
      return new YAMLMapper().readTree(text);
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  /**
   * Deletes an object as a user, who thereby releases a claim or, with {@code Delete}, all claims.
   */
  void delete(HasMetadata object, DeletionPropagation propagation) {
    if (object instanceof ProtocolResource protocol
        && propagation != DeletionPropagation.ORPHAN
        && protocol.getSpec().at("/durability/whenDeleted").asText().equals("Delete")) {
      claims().forEach(claim -> releasedClaims.add(claim.getMetadata().getUid()));
    } else if (object instanceof PersistentVolumeClaim) {
      releasedClaims.add(object.getMetadata().getUid());
      if (!object.isMarkedForDeletion() && isScaledAway(object)) {
        deletedAfterStop.add(object.getMetadata().getUid());
      }
    }
    store.delete(object, propagation);
  }

  /** Deletes the objects of a kind whose names contain a text. */
  void delete(Class<? extends HasMetadata> kind, String text) {
    store.list(kind).stream()
        .filter(one -> name(one).contains(text))
        .forEach(one -> delete(one, DeletionPropagation.BACKGROUND));
  }

  void isolate(int host) {
    servers.isolated.putIfAbsent(Integer.toString(host), now);
  }

  ProtocolResource protocol() {
    return store.find(ProtocolResource.class, NAME).orElseThrow();
  }

  List<PersistentVolumeClaim> claims() {
    return store.list(PersistentVolumeClaim.class);
  }

  Optional<Condition> condition(ConditionType type) {
    return store
        .find(ProtocolResource.class, NAME)
        .flatMap(protocol -> protocol.getStatus().trueCondition(type));
  }

  /** Runs until a condition is true for a reason, and returns its message. */
  String awaitReason(ConditionType type, Reason reason) {
    await(() -> condition(type).filter(one -> one.reason().equals(reason.name())).isPresent());
    return condition(type).orElseThrow().message();
  }

  /** The UIDs of the objects of a kind whose names contain a text. */
  List<String> uids(Class<? extends HasMetadata> kind, String text) {
    return store.list(kind).stream()
        .filter(one -> name(one).contains(text))
        .map(one -> one.getMetadata().getUid())
        .toList();
  }

  Pod pod(String name) {
    return store.find(Pod.class, name).orElseThrow();
  }

  void awaitReady() {
    await(() -> condition(ConditionType.Ready).isPresent() && servers.isReadable());
  }

  /** Runs until the condition holds, and returns the number of steps. */
  int await(BooleanSupplier condition) {
    for (int steps = 1; steps <= STEPS_MAX; steps++) {
      run(1);
      if (condition.getAsBoolean()) {
        return steps;
      }
    }
    throw new AssertionError("no progress: " + protocol().getStatus().waitingFor());
  }

  /** Runs for a little longer than the status may be wrong. */
  void runAMinute() {
    run(STEPS_PER_MINUTE + 4);
  }

  /** Runs until nothing changes, and then for a minute if the status could be misleading. */
  void settle() {
    for (int steps = 0, quiet = 0; quiet < 3; steps++) {
      assertTrue(steps < STEPS_MAX, "the cluster keeps changing");
      long before = store.events();
      run(1);
      quiet = store.events() == before ? quiet + 1 : 0;
    }
    if (condition(ConditionType.Ready).isPresent() && !servers.isReadable()) {
      runAMinute();
    }
  }

  void run(int steps) {
    for (int step = 0; step < steps; step++) {
      now = now.plus(STEP);
      reconcile();
      runWithoutOperator();
      assertTrue(!mustServe || serves(), "clients get no answer");
      misleadingSteps =
          condition(ConditionType.Ready).isPresent() && !servers.isReadable()
              ? misleadingSteps + 1
              : 0;
      assertTrue(
          misleadingSteps <= STEPS_PER_MINUTE, "Ready, but acknowledged writes cannot be read");
    }
  }

  /** Lets Kubernetes and the servers take one step. */
  void runWithoutOperator() {
    List<PersistentVolumeClaim> current = claims().stream().filter(servers::isCurrent).toList();
    controllers.run();
    current.forEach(this::checkCopy);
    servers.run();
  }

  /**
   * Runs the operator until it waits for the cluster. As in the SDK, only an event or a requeue
   * starts a reconcile.
   */
  void reconcile() {
    for (int round = 0; api.writesLeft >= 0; round++) {
      assertTrue(round < STEPS_MAX, "the operator keeps writing");
      poller.tick();
      while (!background.isEmpty()) {
        background.remove().run();
      }
      boolean isDue = store.events() != seenEvents || !now.isBefore(requeue);
      if (!isDue
          || store
              .find(ProtocolResource.class, NAME)
              .filter(one -> !one.isMarkedForDeletion())
              .isEmpty()) {
        return;
      }
      seenEvents = store.events();
      hasHadPlan |= protocol().getStatus().activePlan() != null;
      if (!hasHadPlan
          && claims().stream()
              .noneMatch(claim -> servers.isCurrent(claim) && !claim.isMarkedForDeletion())) {
        // Deleting a protocol and its claims is the way to start empty.
        servers.forget();
      }
      try {
        requeue =
            reconciler
                .reconcile(protocol(), api.context)
                .getScheduleDelay()
                .map(now::plusMillis)
                .orElse(Instant.MAX);
        unreadyReconciles += condition(ConditionType.Ready).isPresent() ? 0 : 1;
      } catch (KubernetesClientException failure) {
        if (api.writesLeft >= 0) {
          throw failure;
        }
      }
    }
  }

  private void checkCopy(PersistentVolumeClaim claim) {
    // A migration's target has the data in other partitions.
    String volumes = name(claim).substring(0, name(claim).indexOf(NAME));
    assertTrue(
        releasedClaims.contains(claim.getMetadata().getUid())
            || claims().stream()
                .filter(servers::isCurrent)
                .anyMatch(copy ->
                    !name(copy).startsWith(volumes)
                        || Controllers.ordinal(copy) == Controllers.ordinal(claim)),
        () -> "the last copy was deleted unasked: " + name(claim));
  }

  /** Whether the operator has already told the controller to remove the pod of a claim. */
  private boolean isScaledAway(HasMetadata claim) {
    return store.list(StatefulSet.class).stream()
        .anyMatch(set ->
            set.getSpec().getReplicas() <= Controllers.ordinal(claim)
                && name(claim).endsWith(name(set) + "-" + Controllers.ordinal(claim)));
  }

  private void checkStop(Pod pod) {
    assertFalse(
        Controllers.claimOf(pod)
            .flatMap(claim -> store.find(PersistentVolumeClaim.class, claim))
            .filter(claim -> claim.isMarkedForDeletion() && servers.isCurrent(claim))
            .filter(claim ->
                !pod.isMarkedForDeletion()
                    && !deletedAfterStop.contains(claim.getMetadata().getUid()))
            .isPresent(),
        () -> "the operator let a pod stop whose claim is being deleted: " + name(pod));
  }
}
