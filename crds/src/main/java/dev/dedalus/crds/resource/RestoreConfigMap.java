package dev.dedalus.crds.resource;

import dev.dedalus.crds.Restore;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;

/**
 * The ConfigMap that records that all nodes have received a backup. Pods read it when they start,
 * and it is deleted with the protocol.
 */
public final class RestoreConfigMap {
  private RestoreConfigMap() {}

  /** Builds the record for the ID that the nodes wait for. */
  public static ConfigMap of(ProtocolResource protocol, String awaitedId) {
    ObjectMeta owner = protocol.getMetadata();
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName(Restore.record(owner.getName(), owner.getUid()))
        .addNewOwnerReference()
        .withApiVersion(protocol.getApiVersion())
        .withKind(protocol.getKind())
        .withName(owner.getName())
        .withUid(owner.getUid())
        .endOwnerReference()
        .endMetadata()
        .withImmutable(true)
        .withData(Map.of(Restore.BACKUP, awaitedId))
        .build();
  }
}
