package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageStatus;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.PodProblem;
import dev.dedalus.operator.poll.PodAnswer;
import dev.dedalus.operator.poll.PodAnswers;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Interprets what the active plan's nodes have reported about their disks. */
record DiskReports(List<Claim> claims, List<Pod> pods, PodAnswers answers, VolumeSet volumes) {
  /** The smallest change of the needed memory that is worth a write of the record. */
  private static final long MEMORY_STEP_BYTES = 16L << 20;

  /**
   * Returns the nodes that are not ready, or about which the record may be out of date.
   *
   * @param allReady whether the plan's StatefulSets report all pods as ready
   */
  List<NodeDisk> observe(VolumeRecord record, boolean allReady) {
    Map<String, String> uids = claims.stream().collect(Collectors.toMap(Claim::name, Claim::uid));
    Function<VolumeSet.Member, Optional<String>> uid =
        member -> Optional.ofNullable(uids.get(member.claim()));
    Predicate<VolumeSet.Member> isOpen =
        member -> NodeDisk.needsObservation(record, member, uid.apply(member));
    if (allReady && volumes.members().stream().noneMatch(isOpen)) {
      return List.of();
    }
    Map<String, Pod> byClaim = podsByClaim();
    List<NodeDisk> disks = new ArrayList<>();
    for (VolumeSet.Member member : volumes.members()) {
      Optional<Pod> pod = Optional.ofNullable(byClaim.get(member.claim()));
      boolean isReady = pod.filter(Readiness::isPodReady).isPresent();
      if (!isReady || isOpen.test(member)) {
        disks.add(
            new NodeDisk(
                member,
                uid.apply(member),
                isReady,
                pod.flatMap(answers::current).flatMap(PodAnswer::storage)));
      }
    }
    return Collections.unmodifiableList(disks);
  }

  /** Whether a node was asked since its readiness changed. Otherwise its silence means nothing. */
  boolean wasAsked(NodeDisk disk) {
    return Optional.ofNullable(podsByClaim().get(disk.member().claim()))
        .flatMap(answers::current)
        .isPresent();
  }

  /** Returns a problem for each node whose storage quota is exceeded. Such a node stays ready. */
  List<PodProblem> exceededQuotas() {
    List<PodProblem> problems = new ArrayList<>();
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      answers
          .of(pod)
          .flatMap(PodAnswer::storage)
          .flatMap(StorageStatus::quotaExceeded)
          .map(usage ->
              "%s is full, so the routers may reject requests with status 507 (%s)"
                  .formatted(name, usage))
          .ifPresent(message ->
              problems.add(new PodProblem(name, Optional.of(Reason.QuotaExceeded), message)));
    }
    return problems;
  }

  /** Records the memory that each part needs, for a time when none of its nodes can report it. */
  VolumeRecord withMemoryNeeded(VolumeRecord record) {
    Map<String, Pod> byClaim = podsByClaim();
    byClaim.keySet().retainAll(Set.copyOf(volumes.claimNames()));
    Map<String, Long> needed = new TreeMap<>();
    for (Pod pod : byClaim.values()) {
      String part = pod.getMetadata().getLabels().getOrDefault(ObjectLabels.PART, "");
      answers
          .of(pod)
          .flatMap(PodAnswer::storage)
          .map(StorageStatus::memoryNeededBytes)
          .filter(bytes -> bytes > 0)
          .ifPresent(bytes -> needed.merge(VolumeRecord.memoryNeeded(part), bytes, Math::max));
    }
    VolumeRecord updated = record;
    for (var entry : needed.entrySet()) {
      if (Math.abs(entry.getValue() - record.number(entry.getKey()).orElse(0L))
          >= MEMORY_STEP_BYTES) {
        updated = updated.with(entry.getKey(), entry.getValue().toString());
      }
    }
    return updated;
  }

  /** Pods of different plans can have the same name, so the claim identifies a node's pod. */
  Map<String, Pod> podsByClaim() {
    Map<String, Pod> byClaim = new TreeMap<>();
    for (Pod pod : pods) {
      for (Volume volume : pod.getSpec().getVolumes()) {
        if (volume.getPersistentVolumeClaim() != null && !pod.isMarkedForDeletion()) {
          byClaim.put(volume.getPersistentVolumeClaim().getClaimName(), pod);
        }
      }
    }
    return byClaim;
  }
}
