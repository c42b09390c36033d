package dev.dedalus.operator;

import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.NodePod;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the kubelets and node processes of one protocol. It holds a migration at one stage
 * until {@link #proceed}, loses hosts, and records violations of the migration's safety rules.
 */
final class SimulatedHosts implements ResourceEventHandler<Pod>, AutoCloseable {
  /** Where a migration is held. */
  enum Stage {
    STARTING_NODES,
    COPYING,
    STARTING_ROUTERS,
    COMMITTED,
    RESUMING
  }

  private static final long RESYNC_MILLIS = 1_000;
  private static final long AWAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(3);

  final List<String> violations = new CopyOnWriteArrayList<>();

  private final OperatorFixture fixture;
  private final String protocol;
  private final Stage held;
  private final CountDownLatch proceeds = new CountDownLatch(1);
  private final Semaphore changes = new Semaphore(0);
  private final Set<Stage> reached = ConcurrentHashMap.newKeySet();
  private final Set<String> lost = ConcurrentHashMap.newKeySet();
  private final Set<String> unready = ConcurrentHashMap.newKeySet();
  private final Set<String> pinned = ConcurrentHashMap.newKeySet();
  private final Set<String> released = ConcurrentHashMap.newKeySet();
  private final Set<String> finalCopies = ConcurrentHashMap.newKeySet();
  private final Map<String, Blueprint> sources = new ConcurrentHashMap<>();
  private @Nullable SharedIndexInformer<Pod> informer;

  SimulatedHosts(OperatorFixture fixture, String protocol, Stage held) {
    this.fixture = fixture;
    this.protocol = protocol;
    this.held = held;
  }

  void start() {
    informer = fixture.client.pods().inNamespace(fixture.namespace).inform(this, RESYNC_MILLIS);
  }

  /** The transfer of one operator process. Its bulk copy is lost when that process stops. */
  StateTransfer transfer() {
    return new Transfer();
  }

  /** Whether the operator has called the transfer for this stage. */
  boolean hasReached(Stage stage) {
    return reached.contains(stage);
  }

  /** Whether a plan's nodes process requests. */
  boolean isRunning(@Nullable String move) {
    return move == null || released.contains(move);
  }

  /** Lets the nodes of a plan become ready. */
  void release(Blueprint plan) {
    released.add(String.valueOf(plan.move()));
  }

  void proceed() {
    proceeds.countDown();
  }

  /** Keeps a pod in {@code Terminating} once it is deleted. */
  void pin(String pod) {
    if (pinned.add(pod)) {
      setFinalizers(pod, "[\"example.com/host\"]");
    }
  }

  /** Makes a pod unready and unreachable. It cannot terminate either. */
  void loseHost(String pod) {
    pin(pod);
    lost.add(pod);
    await(
        "the loss of " + pod,
        () -> pods().stream().noneMatch(one -> name(one).equals(pod) && isReady(one)));
  }

  /** Lets a pod keep running without being ready. */
  void failReadiness(String pod) {
    unready.add(pod);
  }

  /** Brings all hosts back, and lets their pods terminate. */
  void recover() {
    lost.clear();
    pinned.forEach(pod -> setFinalizers(pod, "null"));
    pinned.clear();
  }

  List<Pod> pods() {
    return fixture.client.pods().inNamespace(fixture.namespace).list().getItems();
  }

  /** Evaluates a condition after each change or resync of the pods, until it holds. */
  void await(String what, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long left = AWAIT_NANOS_MAX - (System.nanoTime() - start);
      try {
        if (left <= 0 || !changes.tryAcquire(left, TimeUnit.NANOSECONDS)) {
          throw new AssertionError(
              "timed out waiting for " + what + "; " + fixture.protocol(protocol).getStatus());
        }
      } catch (InterruptedException interrupted) {
        throw new AssertionError(interrupted);
      }
      changes.drainPermits();
    }
  }

  @Override
  public void onAdd(Pod pod) {
    report(pod);
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    report(pod);
  }

  @Override
  public void onDelete(Pod pod, boolean isUnknown) {
    changes.release();
  }

  @Override
  public void close() {
    proceed();
    recover();
    Objects.requireNonNull(informer).close();
  }

  static boolean isReady(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(one -> "Ready".equals(one.getType()) && "True".equals(one.getStatus()));
  }

  static boolean isRouter(Pod pod) {
    return "router".equals(pod.getMetadata().getLabels().get(ObjectLabels.ROLE));
  }

  static @Nullable String move(Pod pod) {
    return pod.getMetadata().getLabels().get(ObjectLabels.MOVE);
  }

  static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private boolean holds(Stage stage) {
    return held == stage && proceeds.getCount() > 0;
  }

  private void report(Pod pod) {
    changes.release();
    boolean isLost = lost.contains(name(pod));
    boolean runs = "Running".equals(pod.getStatus().getPhase());
    boolean mayStart =
        !isLost
            && (move(pod) == null
                || !holds(isRouter(pod) ? Stage.STARTING_ROUTERS : Stage.STARTING_NODES));
    boolean waits =
        pod.getSpec().getContainers().getFirst().getArgs().contains("--restore")
            && (!isRunning(move(pod)) || holds(Stage.RESUMING));
    boolean ready = !isLost && !waits && !unready.contains(name(pod));
    // The pod garbage collector marks a terminating pod without a host as Failed, and leaves it
    // ready.
    if ((runs || isReady(pod)) ? isReady(pod) == ready : !mayStart) {
      return;
    }
    Pod reported =
        new PodBuilder(pod)
            .editStatus()
            .withPhase("Running")
            .withConditions(condition("Ready", ready), condition("ContainersReady", !waits))
            .endStatus()
            .build();
    try {
      fixture.client.resource(reported).subresource("status").update();
    } catch (KubernetesClientException changed) {
      // The next change or resync reports the pod again.
    }
  }

  private static PodCondition condition(String type, boolean isTrue) {
    return new PodConditionBuilder().withType(type).withStatus(isTrue ? "True" : "False").build();
  }

  private void setFinalizers(String pod, String json) {
    fixture
        .client
        .pods()
        .inNamespace(fixture.namespace)
        .withName(pod)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":" + json + "}}");
  }

  private final class Transfer implements StateTransfer {
    private final AtomicReference<String> prepared = new AtomicReference<>("");

    @Override
    public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes)
        throws IOException {
      require(isRunning(from.move()), "copied from nodes that were never released");
      sources.put(id(to), from);
      pass(Stage.COPYING);
      reach(from);
      reach(to);
      prepared.set(id(to) + processes);
    }

    @Override
    public boolean isPrepared(Blueprint to, String processes) {
      return (id(to) + processes).equals(prepared.get());
    }

    @Override
    public Fencing fencing() {
      return new SimulatedFencing(to -> {
        reach(source(to));
        reach(to);
        finalCopies.add(id(to));
      });
    }

    @Override
    public void release(KubernetesClient client, Blueprint to) throws IOException {
      if (!released.contains(id(to))) {
        require(
            to.planName().equals(fixture.protocol(protocol).getStatus().activePlan()),
            "released a plan that is not active");
        require(finalCopies.contains(id(to)), "released a plan without its final copy");
      }
      reached.add(Stage.COMMITTED);
      if (holds(Stage.COMMITTED)) {
        throw new IOException("no node is reachable");
      }
      released.add(id(to));
      reached.add(Stage.RESUMING);
      reach(to);
    }

    @Override
    public void abandon(ResourceID id) {
      prepared.set("");
    }

    private void pass(Stage stage) throws IOException {
      reached.add(stage);
      try {
        if (held == stage) {
          proceeds.await();
        }
      } catch (InterruptedException interrupted) {
        throw new IOException(interrupted);
      }
    }

    private void reach(Blueprint plan) throws IOException {
      if (NodePod.ofLogged(plan).stream().anyMatch(node -> lost.contains(node.pod()))) {
        throw new IOException("a node of " + plan.planName() + " is unreachable");
      }
    }

    private Blueprint source(Blueprint to) {
      return Objects.requireNonNull(sources.get(id(to)));
    }

    private void require(boolean condition, String violation) {
      if (!condition) {
        violations.add(violation);
      }
    }

    private static String id(Blueprint plan) {
      return String.valueOf(plan.move());
    }
  }
}
