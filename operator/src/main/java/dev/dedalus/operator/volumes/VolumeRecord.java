package dev.dedalus.operator.volumes;

import dev.dedalus.admin.health.StorageRecords;
import dev.dedalus.admin.health.StorageStatus;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of the ConfigMap that describes a volume set. The protocol and the set's claims all
 * own the ConfigMap, so Kubernetes deletes it only after the last of them. Nodes mount it and read
 * the entries that {@link StorageRecords} names. Unknown entries are preserved.
 *
 * @param data the text entries
 * @param binaryData the entries in base64: copies of the DedalusPlan and of the full plan
 */
record VolumeRecord(String name, Map<String, String> data, Map<String, String> binaryData) {

  /** The UID of the protocol that last used the volumes. */
  static final String PROTOCOL_UID = "protocol-uid";

  /** Orders the records of one protocol: the highest number marks the current volumes. */
  static final String SEQUENCE = "sequence";

  /** The name of the DedalusPlan that runs on the volumes. */
  static final String PLAN = "plan";

  /** The names of the claims, one in each line. */
  static final String CLAIMS = "claims";

  /** The ID of the backup from which the protocol was initialized. */
  static final String BACKUP = "backup";

  /** The UID of the protocol for which the restore is known to be recorded as complete. */
  static final String RESTORED_UID = "restored-uid";

  /** The StatefulSet that the operator is recreating with another claim template. */
  static final String REPLACING = "replacing";

  /** The number of the latest cutover attempt that may have fenced the nodes on these volumes. */
  static final String CUTOVER_ATTEMPT = "cutover-attempt";

  /** The size of the smallest volume, while it is below that of the spec. */
  static final String SMALLEST_VOLUME = "smallest-volume";

  /** The {@link DeploymentIdentity}. */
  static final String DEPLOYMENT = "deployment";

  /** The binary entry with the copy of the DedalusPlan. */
  static final String PLAN_OBJECT = "dedalusplan.json.gz";

  VolumeRecord {
    data = Collections.unmodifiableMap(new TreeMap<>(data));
    binaryData = Collections.unmodifiableMap(new TreeMap<>(binaryData));
  }

  /** The entry with the memory limit, in bytes, that the data of a part last needed. */
  static String memoryNeeded(String part) {
    return "memory-needed." + part;
  }

  static String name(String protocol, String volumeSet) {
    return protocol + "-" + volumeSet;
  }

  static VolumeRecord empty(String name) {
    return new VolumeRecord(name, Map.of(), Map.of());
  }

  static VolumeRecord of(ConfigMap map) {
    return new VolumeRecord(map.getMetadata().getName(), map.getData(), map.getBinaryData());
  }

  Optional<String> get(String key) {
    return Optional.ofNullable(data.get(key));
  }

  boolean has(String key, @Nullable String value) {
    return Objects.equals(data.get(key), value);
  }

  /** Sets an entry, or removes it if the value is null. */
  VolumeRecord with(String key, @Nullable String value) {
    Map<String, String> changed = new TreeMap<>(data);
    changed.compute(key, (_, _) -> value);
    return new VolumeRecord(name, changed, binaryData);
  }

  VolumeRecord withBinaryData(Map<String, String> entries) {
    return new VolumeRecord(name, data, entries);
  }

  /** Replaces the accepted losses. */
  VolumeRecord withAccepted(List<String> lossIds) {
    Map<String, String> changed = new TreeMap<>(data);
    changed.keySet().removeIf(key -> key.startsWith(StorageRecords.accepted("")));
    lossIds.stream()
        .filter(StorageStatus.Loss::isId)
        .forEach(id -> changed.put(StorageRecords.accepted(id), "true"));
    return new VolumeRecord(name, changed, binaryData);
  }

  long sequence() {
    return number(SEQUENCE).orElse(0L);
  }

  Optional<Long> number(String key) {
    return get(key).filter(text -> text.matches("[0-9]{1,18}")).map(Long::valueOf);
  }

  /** The claims in the list that this record describes. */
  List<Claim> select(List<Claim> claims) {
    Set<String> names = get(CLAIMS).orElse("").lines().collect(Collectors.toSet());
    return claims.stream().filter(claim -> names.contains(claim.name())).toList();
  }

  boolean hasStarted(VolumeSet.Member member) {
    return data.containsKey(StorageRecords.started(member.node()));
  }

  /** Whether any node has had a WAL on these volumes. */
  boolean hasStarted() {
    return data.keySet().stream().anyMatch(key -> key.startsWith(StorageRecords.started("")));
  }

  boolean isAccepted(String lossId) {
    return data.containsKey(StorageRecords.accepted(lossId));
  }
}
