package dev.dedalus.operator.volumes;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.operator.apply.ObjectWriter;
import dev.dedalus.operator.build.ObjectLabels;
import dev.dedalus.operator.build.Owners;
import dev.dedalus.operator.fetch.Fetch;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The claims and volume records of one protocol while the apply stage changes them. It starts from
 * the observation, and reads a record from the API server before it changes it.
 */
final class VolumeApi {

  private final Context<ProtocolResource> context;
  private final ProtocolResource protocol;
  private final ObjectWriter writer;
  private final Map<String, ConfigMap> records = new TreeMap<>();
  private List<Claim> claims = List.of();
  private boolean isFresh;

  VolumeApi(
      Context<ProtocolResource> context,
      ProtocolResource protocol,
      ObjectWriter writer,
      ObservedVolumes observed) {
    this.context = context;
    this.protocol = protocol;
    this.writer = writer;
    load(observed);
  }

  /** Makes the next {@link #refresh} read again, because time has passed. */
  void expire() {
    isFresh = false;
  }

  /** Reads from the API server, once. No irreversible decision may rest on a cache. */
  void refresh() {
    if (!isFresh) {
      load(ObservedVolumes.live(client(), protocol, false));
    }
  }

  /** Fails like a write to a deleted object if the deletion of the protocol has begun. */
  void requireProtocol() {
    if (Fetch.live(protocol, client())
        .filter(live -> live.getMetadata().getUid().equals(protocol.getMetadata().getUid()))
        .filter(live -> !live.isMarkedForDeletion())
        .isEmpty()) {
      throw new KubernetesClientException(
          "the protocol was deleted", HttpURLConnection.HTTP_NOT_FOUND, null);
    }
  }

  private void load(ObservedVolumes observed) {
    claims = observed.claims();
    records.clear();
    records.putAll(observed.configMaps());
    isFresh = observed.isLive();
  }

  List<Claim> claims() {
    return claims;
  }

  List<VolumeRecord> records() {
    return records.values().stream().map(VolumeRecord::of).toList();
  }

  Optional<VolumeRecord> record(VolumeSet volumes) {
    return Optional.ofNullable(records.get(volumes.recordName())).map(VolumeRecord::of);
  }

  /**
   * Changes or creates the record of a volume set, and makes the existing claims its owners.
   *
   * @param change may be called twice, because a write is always based on a fresh read
   */
  void update(VolumeSet volumes, UnaryOperator<VolumeRecord> change) {
    if (changed(volumes, change).isPresent()) {
      refresh();
      records.computeIfPresent(volumes.recordName(), (_, map) -> writer.adoptIfOrphan(map));
      changed(volumes, change)
          .ifPresent(map -> records.put(volumes.recordName(), writer.write(map)));
    }
  }

  private Optional<ConfigMap> changed(VolumeSet volumes, UnaryOperator<VolumeRecord> change) {
    ConfigMap actual = records.get(volumes.recordName());
    VolumeRecord before = record(volumes).orElse(VolumeRecord.empty(volumes.recordName()));
    VolumeRecord after = change.apply(before);
    ConfigMap desired =
        new ConfigMapBuilder()
            .withMetadata(Owners.metadata(protocol, after.name()))
            .editMetadata()
            .addToLabels(ObjectLabels.VOLUMES, volumes.name())
            .addAllToOwnerReferences(
                volumes.select(claims).stream()
                    .map(claim -> Owners.reference(claim.resource()))
                    .toList())
            .endMetadata()
            .withData(after.data())
            .withBinaryData(after.binaryData())
            .build();
    return actual != null && after.equals(before) && owners(actual).containsAll(owners(desired))
        ? Optional.empty()
        : Optional.of(desired);
  }

  private static Set<String> owners(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getUid)
        .collect(Collectors.toSet());
  }

  ObjectWriter writer() {
    return writer;
  }

  void deleteRecord(String name) {
    Optional.ofNullable(records.remove(name))
        .ifPresent(map -> writer.delete(map, DeletionPropagation.BACKGROUND));
  }

  /** The full plan from the plan's own ConfigMap. */
  Optional<String> packedPlan(PlanResource plan) {
    return context
        .getSecondaryResourcesAsStream(ConfigMap.class)
        .filter(map -> map.getMetadata().getName().equals(plan.getMetadata().getName()))
        .findFirst()
        .map(map -> map.getBinaryData().get(PlanResource.WHOLE_PLAN));
  }

  /** The events of all claims in the namespace. */
  List<Event> claimEvents() {
    return client()
        .events()
        .v1()
        .events()
        .inNamespace(namespace())
        .withField("regarding.kind", "PersistentVolumeClaim")
        .list()
        .getItems();
  }

  private String namespace() {
    return protocol.getMetadata().getNamespace();
  }

  private KubernetesClient client() {
    return context.getClient();
  }
}
