package dev.dedalus.operator.build;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.Access;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec.PlanContent;
import dev.dedalus.crds.resource.PlanSpec.PlannedPart;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** Builds the ConfigMap with the compressed plan and the addresses of its nodes and routers. */
public final class PlanConfigMap {
  /** The capacity of a ConfigMap. Binary data counts with its size before base64. */
  public static final int BYTES_MAX = 1 << 20;

  /** An upper bound on the JSON of an address, without the name of its part. */
  private static final int ADDRESS_BYTES_MAX = 160;

  private PlanConfigMap() {}

  /**
   * Builds the ConfigMap.
   *
   * @param owner the plan's object, with which the ConfigMap is deleted
   * @param packed of {@link #pack}
   */
  public static ConfigMap of(Blueprint blueprint, OwnerReference owner, String packed) {
    String name = blueprint.planName();
    return new ConfigMapBuilder()
        .withMetadata(
            new ObjectMetaBuilder(CommonMetadata.of(blueprint, name))
                .withOwnerReferences(owner)
                .build())
        .withImmutable(true)
        .withBinaryData(Map.of(PlanResource.WHOLE_PLAN, packed))
        .withData(Map.of(PlanResource.ADDRESSES, addresses(blueprint)))
        .build();
  }

  /** Packs a plan: gzip, then base64. */
  public static String pack(String json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(json.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compress the plan in memory", e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** Returns an upper bound on the size of a plan's ConfigMap, for any protocol name. */
  public static int bytes(PlanContent plan, String packed) {
    int addresses = Access.ROUTERS_MAX * ADDRESS_BYTES_MAX;
    for (PlannedPart part : plan.components()) {
      int address = part.name().length() + ADDRESS_BYTES_MAX;
      addresses += part.instances() * part.partitions() * address;
    }
    return packed.length() / 4 * 3 + addresses;
  }

  /** {@code "leader-0-1": "ledger-leader-0-1.ledger-peers:7400"}: a pod's name in its namespace. */
  private static String addresses(Blueprint blueprint) {
    ObjectNode addresses = JsonNodeFactory.instance.objectNode();
    NodePod.of(blueprint).forEach(pod -> addresses.put(pod.node(), address(blueprint, pod.pod())));
    // Lists all possible routers, so that adding one does not change the nodes' ConfigMap.
    for (int router = 0; router < Access.ROUTERS_MAX; router++) {
      addresses.put("router-" + router, address(blueprint, blueprint.routerSet() + "-" + router));
    }
    return addresses.toPrettyString() + "\n";
  }

  /** The peer address of each of the plan's routers, beginning with router 0. */
  public static List<String> routerAddresses(Blueprint blueprint) {
    return IntStream.range(0, blueprint.plan().routers())
        .mapToObj(router -> address(blueprint, blueprint.routerSet() + "-" + router))
        .toList();
  }

  private static String address(Blueprint blueprint, String pod) {
    return pod + "." + blueprint.names().peers() + ":" + Ports.PEERS;
  }
}
