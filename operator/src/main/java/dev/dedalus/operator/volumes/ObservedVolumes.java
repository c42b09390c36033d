package dev.dedalus.operator.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.RestoreStatus;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.fetch.Fetch;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.Ownership;
import dev.dedalus.operator.fetch.StatefulSetState;
import dev.dedalus.operator.validate.Validated;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A protocol's claims and volume records at one time. */
public final class ObservedVolumes {
  private final List<Claim> claims;
  private final SortedMap<String, ConfigMap> records = new TreeMap<>();
  private final boolean isLive;
  private final boolean isRestored;

  private ObservedVolumes(
      ProtocolResource protocol,
      Collection<PersistentVolumeClaim> found,
      Collection<ConfigMap> maps,
      boolean isLive,
      boolean isRestored) {
    this.claims =
        found.stream()
            .map(claim -> new Claim(claim, Ownership.of(claim, protocol) == Ownership.LEFT_OVER))
            .sorted(Comparator.comparing(Claim::name))
            .toList();
    maps.stream()
        .filter(map -> map.getMetadata().getLabels().containsKey(ObjectLabels.VOLUMES))
        .forEach(map -> records.put(map.getMetadata().getName(), map));
    this.isLive = isLive;
    this.isRestored = isRestored;
  }

  /**
   * Reads from the informers while the active plan simply runs. Otherwise it reads from the API
   * server, because no irreversible decision may rest on a cache.
   */
  public static ObservedVolumes read(Context<ProtocolResource> context, Fetched fetched) {
    ProtocolResource protocol = fetched.protocol();
    ObservedVolumes cached =
        new ObservedVolumes(
            protocol,
            context.getSecondaryResources(PersistentVolumeClaim.class),
            context.getSecondaryResources(ConfigMap.class),
            false,
            false);
    boolean mayRestore =
        protocol.getSpec() != null
            && protocol.getSpec().hasNonNull("restore")
            && !cached.hasStarted(fetched);
    return mayRestore || !cached.isSteady(fetched)
        ? live(context.getClient(), protocol, mayRestore)
        : cached;
  }

  private boolean isSteady(Fetched fetched) {
    return fetched
            .activePlan()
            .filter(plan -> fetched.hasConfigMap(plan) && !fetched.setsOf(plan).isEmpty())
            .isPresent()
        && claims.stream()
            .allMatch(claim -> claim.isAbandoned() || claim.isUsedByAny(fetched.ownSets()));
  }

  /**
   * Reads from the API server, and with {@code mayRestore} also whether the restore is complete.
   */
  static ObservedVolumes live(
      KubernetesClient client, ProtocolResource protocol, boolean mayRestore) {
    ObjectMeta owner = protocol.getMetadata();
    String selector = ObjectLabels.PROTOCOL + "=" + owner.getName();
    var maps = client.configMaps().inNamespace(owner.getNamespace());
    return new ObservedVolumes(
        protocol,
        client
            .persistentVolumeClaims()
            .inNamespace(owner.getNamespace())
            .withLabelSelector(selector)
            .list()
            .getItems(),
        maps.withLabelSelector(ObjectLabels.VOLUMES + "," + selector).list().getItems(),
        true,
        mayRestore && Fetch.isRestored(client, owner));
  }

  boolean isLive() {
    return isLive;
  }

  List<Claim> claims() {
    return claims;
  }

  /** The ConfigMaps of the records, by name. */
  Map<String, ConfigMap> configMaps() {
    return Collections.unmodifiableMap(records);
  }

  List<VolumeRecord> records() {
    return records.values().stream().map(VolumeRecord::of).toList();
  }

  Optional<VolumeRecord> record(VolumeSet volumes) {
    return Optional.ofNullable(records.get(volumes.recordName())).map(VolumeRecord::of);
  }

  /** Returns the active plan, from its copy in the record if a user has deleted it. */
  public Optional<PlanResource> activePlan(Fetched fetched) {
    String name = fetched.protocol().getStatus().activePlan();
    return fetched
        .activePlan()
        .or(() ->
            records().stream()
                .filter(record -> name != null && record.has(VolumeRecord.PLAN, name))
                .findFirst()
                .flatMap(PlanCopy::read));
  }

  /** Whether a claim of a plan is being deleted. */
  public boolean hasTerminatingClaim(PlanSpec plan) {
    return VolumeSet.of(plan).select(claims).stream()
        .anyMatch(claim -> claim.resource().isMarkedForDeletion());
  }

  /** The latest cutover attempt that may have fenced the nodes of a plan. */
  public Optional<Long> cutoverAttempt(String plan) {
    return number(plan, VolumeRecord.CUTOVER_ATTEMPT);
  }

  /** The memory limit that the data of a part needed when a node last reported it, or 0. */
  public long memoryNeededBytes(String plan, String part) {
    return number(plan, VolumeRecord.memoryNeeded(part)).orElse(0L);
  }

  private Optional<Long> number(String plan, String key) {
    return records().stream()
        .filter(record -> record.has(VolumeRecord.PLAN, plan))
        .findFirst()
        .flatMap(record -> record.number(key));
  }

  /**
   * The library revision with which to compile the spec. Volumes without a record were left by an
   * operator that had only the first revision, and no other revision plans the same nodes. A spec
   * that names a later revision cannot be that operator's.
   */
  public LibraryRevision revision(Fetched fetched) {
    JsonNode spec = fetched.protocol().getSpec();
    if (fetched.protocol().getStatus().activePlan() != null
        || (spec != null
            && spec.at("/program/libraryRevision").asInt() > LibraryRevision.FIRST.number())) {
      return LibraryRevision.LATEST;
    }
    List<Claim> found = Adoption.leftOver(claims, fetched.ownSets());
    return found.isEmpty() || records().stream().anyMatch(one -> !one.select(found).isEmpty())
        ? LibraryRevision.LATEST
        : LibraryRevision.FIRST;
  }

  /** Returns the active plan, or else the plan of the retained volumes that the protocol finds. */
  public Optional<PlanResource> storedPlan(Fetched fetched) {
    return activePlan(fetched).or(() -> Adoption.newest(records(), claims).flatMap(PlanCopy::read));
  }

  /**
   * Returns the larger of {@code spec.restore.shards} and {@code status.restore.shards}, rounded up
   * to a power of two, while the restore has not completed. Otherwise it returns 1. The operator
   * replaces a plan with fewer shards without a migration, so every sign that a node has data
   * counts, and none is read only from a cache.
   */
  public int backupShards(Fetched fetched, Validated validated) {
    Restore restore = validated instanceof Validated.Valid valid ? valid.spec().restore() : null;
    if (restore == null) {
      return 1;
    }
    RestoreStatus found = fetched.protocol().getStatus().restore();
    int shards =
        Math.max(
            Objects.requireNonNullElse(restore.shards(), 1),
            found == null ? 1 : Objects.requireNonNullElse(found.shards(), 1));
    return hasStarted(fetched) || isRestored ? 1 : Integer.highestOneBit(2 * shards - 1);
  }

  private boolean hasStarted(Fetched fetched) {
    return records().stream()
            .anyMatch(record -> record.hasStarted() && !record.select(claims).isEmpty())
        || fetched.ownSets().stream()
            .anyMatch(set ->
                !set.getSpec().getVolumeClaimTemplates().isEmpty()
                    && StatefulSetState.of(set).ready() > 0);
  }
}
