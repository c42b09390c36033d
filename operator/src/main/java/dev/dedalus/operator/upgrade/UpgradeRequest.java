package dev.dedalus.operator.upgrade;

import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.resource.ResourceNames;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;

/**
 * The annotations with which a user asks for an upgrade. The value is the operator's node image, so
 * a request does not apply to later upgrades.
 */
public enum UpgradeRequest {
  /** Skips the queue, and overrides {@code nodeImage: Keep}. It loses no state. */
  START("upgrade-to"),
  /** Also accepts the loss of state in memory, and a downgrade. */
  FORCE("force-upgrade-to");

  private final String name;

  UpgradeRequest(String name) {
    this.name = name;
  }

  /** The key of the annotation. */
  public String annotation() {
    return ResourceNames.GROUP + "/" + name;
  }

  boolean isSet(ProtocolResource protocol, String image) {
    Map<String, String> annotations = protocol.getMetadata().getAnnotations();
    return annotations != null && image.equals(annotations.get(annotation()));
  }

  String command(ProtocolResource protocol, String image) {
    ObjectMeta metadata = protocol.getMetadata();
    return "kubectl annotate -n %s ded %s --overwrite %s=%s"
        .formatted(metadata.getNamespace(), metadata.getName(), annotation(), image);
  }
}
