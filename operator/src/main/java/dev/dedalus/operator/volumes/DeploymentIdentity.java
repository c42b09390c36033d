package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.DeploymentVariable;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.StatefulSetState;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the identity that a protocol's processes check in their peers and record on their
 * volumes. It is the UID of the protocol that first had the data, so adoption keeps it, and a
 * protocol that is restored from a backup gets its own.
 */
public final class DeploymentIdentity {
  /**
   * The annotation of pods and claims. On a protocol, it names an identity that only volumes know.
   */
  public static final String ANNOTATION = "dedalus.dev/deployment";

  private DeploymentIdentity() {}

  /** Returns the identity for the observed objects. */
  public static String of(Fetched fetched, ObservedVolumes observed) {
    return of(fetched, observed.records(), observed.claims());
  }

  static String of(Fetched fetched, List<VolumeRecord> records, List<Claim> claims) {
    ObjectMeta protocol = fetched.protocol().getMetadata();
    List<StatefulSet> sets = fetched.ownSets();
    List<Claim> current =
        claims.stream()
            .filter(
                claim -> claim.mayHoldData() && !claim.isAbandoned() && !claim.isBeingDeleted(sets))
            .toList();
    Stream<String> recorded =
        records.stream()
            .filter(record ->
                record.has(VolumeRecord.PROTOCOL_UID, protocol.getUid())
                    || !record.select(current).isEmpty())
            .sorted(Comparator.comparingLong(VolumeRecord::sequence).reversed())
            .flatMap(record -> record.get(VolumeRecord.DEPLOYMENT).stream());
    return Stream.of(
            annotation(protocol).filter(_ -> refusal(fetched).isEmpty()),
            recorded,
            sets.stream().flatMap(set -> annotation(set.getSpec().getTemplate().getMetadata())),
            current.stream().flatMap(claim -> annotation(claim.resource().getMetadata())))
        .flatMap(Function.identity())
        .findFirst()
        .orElse(protocol.getUid());
  }

  /** Says why the protocol's annotation is ignored, if it would keep the pods from starting. */
  public static Optional<String> refusal(Fetched fetched) {
    return annotation(fetched.protocol().getMetadata())
        .findFirst()
        .flatMap(wanted ->
            DeploymentVariable.isValid(wanted)
                ? inUse(fetched.ownSets())
                    .filter(used -> !used.equals(wanted))
                    .findFirst()
                    .map(used ->
                        ("the annotation %s names deployment %s, but ready pods belong to deployment %s;"
                                + " remove the annotation, or hibernate the protocol first"
                                + " if you are replacing their volumes")
                            .formatted(ANNOTATION, wanted, used))
                : Optional.of(
                    "the annotation %s must have %s; correct or remove it"
                        .formatted(ANNOTATION, DeploymentVariable.FORM)));
  }

  /** Where there are volumes, only their nodes count, because other pods accept any identity. */
  private static Stream<String> inUse(List<StatefulSet> sets) {
    List<StatefulSet> durable =
        sets.stream().filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty()).toList();
    return (durable.isEmpty() ? sets : durable)
        .stream()
            .filter(set -> StatefulSetState.of(set).ready() > 0)
            .flatMap(set -> annotation(set.getSpec().getTemplate().getMetadata()));
  }

  private static Stream<String> annotation(ObjectMeta object) {
    return Stream.ofNullable(object.getAnnotations())
        .flatMap(all -> Stream.ofNullable(all.get(ANNOTATION)));
  }
}
