package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.poll.PodAnswer;
import dev.dedalus.operator.poll.PodAnswers;
import dev.dedalus.operator.replicas.DataState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Determines the {@link DataState} of each node from its claim, its report and the volume record.
 */
public final class DataStates {
  private final ProtocolResource protocol;
  private final VolumeRecord record;
  private final boolean isInitialized;

  private DataStates(ProtocolResource protocol, VolumeSet volumes, VolumeRecord record) {
    this.protocol = protocol;
    this.record = record;
    this.isInitialized = volumes.name().equals(protocol.getStatus().initializedVolumes());
  }

  /** Returns the states of a plan's nodes that have volumes, by the name of the pod. */
  public static Map<String, DataState> of(
      ProtocolResource protocol,
      PlanSpec plan,
      ObservedVolumes observed,
      List<Pod> pods,
      PodAnswers answers) {
    VolumeSet volumes = VolumeSet.of(plan);
    VolumeRecord record = observed.record(volumes).orElse(VolumeRecord.empty(volumes.recordName()));
    DataStates states = new DataStates(protocol, volumes, record);
    Map<String, Pod> podsByClaim =
        new DiskReports(observed.claims(), pods, answers, volumes).podsByClaim();
    Map<String, Claim> claims =
        observed.claims().stream().collect(Collectors.toMap(Claim::name, claim -> claim));
    Map<String, DataState> byPod = new TreeMap<>();
    for (VolumeSet.Member member : volumes.members()) {
      Optional<Pod> pod = Optional.ofNullable(podsByClaim.get(member.claim()));
      byPod.put(
          member.pod(),
          states.state(
              member,
              Optional.ofNullable(claims.get(member.claim())),
              pod,
              pod.flatMap(answers::current)));
    }
    return byPod;
  }

  private DataState state(
      VolumeSet.Member member,
      Optional<Claim> claim,
      Optional<Pod> pod,
      Optional<PodAnswer> answer) {
    Optional<String> reported =
        answer.flatMap(PodAnswer::storage).flatMap(StorageStatus::loss).map(StorageStatus.Loss::id);
    if (reported.isPresent()) {
      return new DataState.Lost(reported, record.isAccepted(reported.get()));
    }
    // The informer misses a claim that a user has created without the protocol's label.
    boolean isMounted =
        pod.filter(PodAnswers::isRunning)
            .filter(one -> one.getSpec().getNodeName() != null)
            .isPresent();
    boolean isDeleted = claim.map(one -> one.resource().isMarkedForDeletion()).orElse(!isMounted);
    if (isDeleted
        && claim.filter(Claim::mayHoldData).isPresent()
        && pod.filter(DataStates::holdsClaim).isPresent()) {
      return new DataState.Terminating(member.claim());
    }
    boolean isReady = pod.filter(Readiness::isPodReady).isPresent();
    boolean hadData = isInitialized || record.hasStarted(member);
    Optional<String> total = TotalLoss.id(record, member);
    if (hadData && total.isPresent()) {
      return new DataState.Lost(total.filter(_ -> isReady), record.isAccepted(total.get()));
    }
    if (!hadData || (!isDeleted && answer.filter(DataStates::guardsItself).isPresent())) {
      return new DataState.Intact();
    }
    boolean isReplaced =
        claim
            .filter(this::isNew)
            .filter(one -> NodeDisk.isUnrecovered(record, member, one.uid(), isReady))
            .isPresent();
    return isDeleted || isReplaced
        ? new DataState.Lost(Optional.empty(), false)
        : new DataState.Intact();
  }

  /** Whether a node waits for a decision by itself, so that its own report is enough. */
  private static boolean guardsItself(PodAnswer answer) {
    return answer
        .storage()
        .filter(disk -> answer.reportsConnections() || disk.state() == StorageStatus.State.LOST)
        .isPresent();
  }

  /** Kubernetes delays the deletion of a claim only for a pod that has a host. */
  private static boolean holdsClaim(Pod pod) {
    return pod.getSpec().getNodeName() != null || "Running".equals(pod.getStatus().getPhase());
  }

  /**
   * A claim that is older than its protocol, or that names a source, was supplied with its data.
   */
  private boolean isNew(Claim claim) {
    return claim.resource().getSpec().getDataSource() == null
        && created(claim.resource()).isAfter(created(protocol));
  }

  private static Instant created(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }
}
