package dev.dedalus.cli.kubectl;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The pods and the PersistentVolumeClaims of a protocol at one moment. */
record NodePods(List<Pod> pods, List<PersistentVolumeClaim> claims) {
  Optional<Pod> pod(String name) {
    return pods.stream().filter(pod -> pod.getMetadata().getName().equals(name)).findFirst();
  }

  /** Returns the claim that a pod mounts, if it exists. */
  Optional<PersistentVolumeClaim> claim(Pod pod) {
    return claims.stream()
        .filter(claim -> claimNames(pod).contains(claim.getMetadata().getName()))
        .findFirst();
  }

  /** Whether a pod is ready, and neither the pod nor its claim is being deleted. */
  boolean isUp(String name) {
    return pod(name)
        .filter(pod -> !pod.isMarkedForDeletion())
        .filter(pod ->
            claimNames(pod).isEmpty()
                || claim(pod).filter(claim -> !claim.isMarkedForDeletion()).isPresent())
        .stream()
        .flatMap(pod -> pod.getStatus().getConditions().stream())
        .anyMatch(one -> "Ready".equals(one.getType()) && "True".equals(one.getStatus()));
  }

  private static List<String> claimNames(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .map(Volume::getPersistentVolumeClaim)
        .filter(Objects::nonNull)
        .map(PersistentVolumeClaimVolumeSource::getClaimName)
        .toList();
  }
}
