package dev.dedalus.operator.simulation;

import static dev.dedalus.operator.simulation.ObjectStore.name;

import dev.dedalus.admin.health.ProgressStatus;
import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.SimulatedFencing;
import dev.dedalus.operator.build.Blueprint;
import dev.dedalus.operator.build.InitialState;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.migrate.Fencing;
import dev.dedalus.operator.migrate.StateTransfer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of the kubelets, and of a sharded service with three servers for each partition. Server N
 * runs on host N. The data of a disk is the number of the last write that it has.
 */
final class Servers implements StateTransfer {
  private static final int QUORUM = 2;

  /** Since when each isolated host has been cut off. */
  final Map<String, Instant> isolated = new TreeMap<>();

  /** The names of the pods whose process does not run. */
  final Set<String> crashed = new HashSet<>();

  /**
   * The pods that act like 0.5.0: they report less, and found an empty group after a total loss.
   */
  Predicate<Pod> isFifthRelease = _ -> false;

  long memoryNeededBytes;

  private final ObjectStore store;
  private final InstantSource clock;
  private final Map<String, Disk> disksByClaimUid = new HashMap<>();
  private final Set<String> releasedPlans = new HashSet<>();
  private String prepared = "";
  private long acknowledged;

  private static final class Disk {
    StorageStatus.State state = StorageStatus.State.NEW;
    long write;
  }

  Servers(ObjectStore store, InstantSource clock) {
    this.store = store;
    this.clock = clock;
  }

  /** Starts pods, replicates, and acknowledges a write if the service can. */
  void run() {
    store.list(Pod.class).stream()
        .filter(pod -> crashed.contains(name(pod)))
        .forEach(pod -> pod.getStatus().setPhase("Pending"));
    store.list(Pod.class).stream()
        .filter(pod -> canRun(pod) && !Release.BROKEN.runs(pod))
        .forEach(this::start);
    groups().forEach(this::replicate);
    for (Pod pod : store.list(Pod.class)) {
      boolean isReady =
          isRunning(pod)
              && disk(pod).map(disk -> disk.state == StorageStatus.State.INTACT).orElse(true);
      if (isReady != Readiness.isPodReady(pod)) {
        pod.getStatus()
            .setConditions(
                List.of(
                    new PodConditionBuilder()
                        .withType("Ready")
                        .withStatus(isReady ? "True" : "False")
                        .withLastTransitionTime(clock.instant().toString())
                        .build()));
      }
    }
    if (isReadable()) {
      acknowledged++;
      groups().forEach(group -> voters(group).forEach(disk -> disk.write = acknowledged));
    }
  }

  /** Whether clients can read every acknowledged write. Only replicated disks are modelled. */
  boolean isReadable() {
    if (activePlans()
        .anyMatch(plan ->
            plan.getSpec().plan().components().stream()
                .noneMatch(part -> part.hasLogs() && part.instances() >= QUORUM))) {
      return true;
    }
    return !groups().isEmpty()
        && groups().stream()
            .allMatch(group -> voters(group).size() >= QUORUM && latest(group) == acknowledged);
  }

  /** Whether a claim has the last acknowledged write. */
  boolean isCurrent(PersistentVolumeClaim claim) {
    Disk disk = disksByClaimUid.get(claim.getMetadata().getUid());
    return disk != null && disk.write == acknowledged && acknowledged > 0;
  }

  /** The user has given up all data. */
  void forget() {
    acknowledged = 0;
    disksByClaimUid.values().forEach(disk -> disk.write = 0);
  }

  private boolean canRun(Pod pod) {
    return pod.getSpec().getNodeName() != null
        && !crashed.contains(name(pod))
        && (isRunning(pod) || store.find(ConfigMap.class, mounted(pod, "plan")).isPresent());
  }

  private void start(Pod pod) {
    pod.getStatus().setPhase("Running");
    String plan = mounted(pod, "plan");
    boolean awaitsRelease =
        pod.getSpec().getContainers().getFirst().getArgs().contains("--restore")
            && !releasedPlans.contains(plan)
            && store.find(ConfigMap.class, plan + InitialState.MOVED).isEmpty();
    disk(pod)
        .filter(disk -> disk.state == StorageStatus.State.NEW && !awaitsRelease)
        .filter(disk -> disk.write > 0 || !awaitsRecord(pod))
        .ifPresent(disk ->
            disk.state =
                disk.write == 0 && hasRecord(pod, StorageRecords.started(node(pod)))
                    ? StorageStatus.State.RECOVERING
                    : StorageStatus.State.INTACT);
  }

  private boolean awaitsRecord(Pod pod) {
    return !isFifthRelease.test(pod)
        && pod.getSpec().getContainers().getFirst().getEnv().stream()
            .filter(variable -> variable.getName().equals(StorageRecords.REQUIRED_VARIABLE))
            .anyMatch(variable -> !hasRecord(pod, variable.getValue()));
  }

  private void replicate(List<Pod> group) {
    List<Pod> connected =
        group.stream()
            .filter(pod -> !isolated.containsKey(host(pod)))
            .filter(pod -> disk(pod).orElseThrow().write > 0 || !awaitsRecord(pod))
            .toList();
    boolean founds =
        connected.size() > QUORUM
            && connected.stream()
                .allMatch(pod ->
                    disk(pod).orElseThrow().state == StorageStatus.State.RECOVERING
                        && (isFifthRelease.test(pod)
                            || hasRecord(pod, StorageRecords.accepted(lossId(pod)))));
    if (founds || voters(group).size() >= QUORUM) {
      long latest = latest(group);
      for (Pod pod : connected) {
        Disk disk = disk(pod).orElseThrow();
        disk.write = latest;
        disk.state = StorageStatus.State.INTACT;
      }
    }
  }

  private Stream<PlanResource> activePlans() {
    return store.list(ProtocolResource.class).stream()
        .flatMap(protocol ->
            store
                .find(PlanResource.class, String.valueOf(protocol.getStatus().activePlan()))
                .stream());
  }

  /** The running servers of each partition of the active plan. */
  private List<List<Pod>> groups() {
    return activePlans()
        .flatMap(plan ->
            IntStream.range(0, plan.getSpec().plan().components().getFirst().partitions())
                .mapToObj(partition ->
                    servers(name(plan))
                        .filter(pod -> Controllers.ordinal(pod) == partition)
                        .toList()))
        .toList();
  }

  private Stream<Pod> servers(String plan) {
    return store.list(Pod.class).stream()
        .filter(
            pod -> isRunning(pod) && mounted(pod, "plan").equals(plan) && disk(pod).isPresent());
  }

  private List<Disk> voters(List<Pod> group) {
    return group.stream()
        .filter(pod -> !isolated.containsKey(host(pod)))
        .flatMap(pod -> disk(pod).stream())
        .filter(disk -> disk.state == StorageStatus.State.INTACT)
        .toList();
  }

  private long latest(List<Pod> group) {
    return group.stream().mapToLong(pod -> disk(pod).orElseThrow().write).max().orElse(0);
  }

  synchronized Optional<StorageStatus> storage(Pod pod) {
    return disk(pod)
        .filter(_ -> isRunning(pod))
        .map(disk ->
            new StorageStatus(
                    disk.state,
                    Optional.of(new StorageStatus.Loss(StorageStatus.Cause.EMPTY, lossId(pod)))
                        .filter(_ -> disk.state == StorageStatus.State.RECOVERING),
                    "")
                .withMemoryNeeded(memoryNeededBytes));
  }

  synchronized Optional<ProgressStatus> progress(Pod pod) {
    Map<String, Long> unreachable = new TreeMap<>();
    servers(mounted(pod, "plan"))
        .filter(
            other -> disk(pod).isEmpty() || Controllers.ordinal(other) == Controllers.ordinal(pod))
        .filter(other -> !host(other).equals(host(pod)))
        .forEach(other ->
            Stream.of(pod, other)
                .flatMap(end -> Stream.ofNullable(isolated.get(host(end))))
                .forEach(since ->
                    unreachable.merge(
                        node(other),
                        Duration.between(since, clock.instant()).toSeconds(),
                        Math::max)));
    return Optional.of(
            isFifthRelease.test(pod)
                ? ProgressStatus.RUNNING
                : ProgressStatus.RUNNING.withUnreachable(unreachable))
        .filter(_ -> isRunning(pod))
        .flatMap(status -> Release.report(pod, status));
  }

  private Optional<Disk> disk(Pod pod) {
    return claimUid(pod).map(uid -> disksByClaimUid.computeIfAbsent(uid, _ -> new Disk()));
  }

  private Optional<String> claimUid(Pod pod) {
    return Controllers.claimOf(pod)
        .flatMap(claim -> store.find(PersistentVolumeClaim.class, claim))
        .map(claim -> claim.getMetadata().getUid());
  }

  private String lossId(Pod pod) {
    return claimUid(pod).orElseThrow().replace("-", "");
  }

  private boolean hasRecord(Pod pod, String key) {
    return store
        .find(ConfigMap.class, mounted(pod, "storage-records"))
        .filter(map -> map.getData().containsKey(key))
        .isPresent();
  }

  private static String mounted(Pod pod, String volume) {
    return pod.getSpec().getVolumes().stream()
        .filter(one -> one.getName().equals(volume))
        .map(one -> one.getConfigMap().getName())
        .findFirst()
        .orElse("");
  }

  private static boolean isRunning(Pod pod) {
    return pod.getStatus().getPhase().equals("Running");
  }

  private static String host(Pod pod) {
    return pod.getMetadata().getLabels().getOrDefault(ObjectLabels.INSTANCE, "routers");
  }

  private static String node(Pod pod) {
    return pod.getMetadata().getLabels().get(ObjectLabels.PART)
        + "-"
        + host(pod)
        + "-"
        + Controllers.ordinal(pod);
  }

  @Override
  public void prepare(KubernetesClient client, Blueprint from, Blueprint to, String processes) {
    prepared = processes;
  }

  @Override
  public boolean isPrepared(Blueprint to, String processes) {
    return prepared.equals(processes);
  }

  @Override
  public Fencing fencing() {
    return new SimulatedFencing(to -> {
      long copied = groups().stream().mapToLong(this::latest).min().orElseThrow();
      servers(to.planName()).forEach(pod -> disk(pod).orElseThrow().write = copied);
    });
  }

  @Override
  public void release(KubernetesClient client, Blueprint to) {
    releasedPlans.add(to.planName());
  }

  @Override
  public void abandon(ResourceID protocol) {
    prepared = "";
  }
}
