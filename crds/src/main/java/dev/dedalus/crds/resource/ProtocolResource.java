package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.admin.s3.Lineage;
import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.status.ProtocolStatus;
import dev.dedalus.crds.status.RestoreStatus;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.SchemaSwap;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@code DedalusProtocol} as it stands in the API server. Its spec is a tree that {@link
 * dev.dedalus.crds.manifest.ManifestReader} reads, so that a resource that an older or newer
 * version let in is a message for its owner, and no failure to read any of them.
 */
@JsonClassDescription(
    "A DedalusProtocol runs a distributed protocol that is written in Dedalus. The operator"
        + " computes a plan that meets the goals in the spec, and runs the nodes and routers of"
        + " that plan as pods.")
@Group(ResourceNames.GROUP)
@Version(ResourceNames.VERSION)
@Kind(DedalusProtocol.KIND)
@Singular("dedalusprotocol")
@Plural("dedalusprotocols")
@ShortNames("ded")
@SchemaSwap(
    originalType = ProtocolResource.class,
    fieldName = "spec",
    targetType = ProtocolSpec.class)
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(name = "Plan", jsonPath = ".status.activePlan")
@AdditionalPrinterColumn(name = "Pods", jsonPath = ".status.pods")
@AdditionalPrinterColumn(name = "Goal", jsonPath = ".status.goal")
@AdditionalPrinterColumn(
    name = "Age",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(name = "Waiting for", jsonPath = ".status.waitingFor", priority = 1)
// Last, so that the released columns keep their positions in the wide output too.
@AdditionalPrinterColumn(
    name = "Shards",
    jsonPath = ".status.shards",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.conditions[0].reason")
public final class ProtocolResource extends CustomResource<JsonNode, ProtocolStatus>
    implements Namespaced {
  private static final long serialVersionUID = 1L;

  @Override
  protected @Nullable JsonNode initSpec() {
    return null;
  }

  @Override
  protected ProtocolStatus initStatus() {
    return ProtocolStatus.NONE;
  }

  /** Returns the name and the spec as the text of a manifest. */
  public String manifestText() {
    ObjectNode manifest = JsonNodeFactory.instance.objectNode();
    manifest.put("apiVersion", DedalusProtocol.API_VERSION);
    manifest.put("kind", DedalusProtocol.KIND);
    manifest.putObject("metadata").put("name", getMetadata().getName());
    manifest.set("spec", getSpec());
    return manifest.toString();
  }

  /** Returns where the protocol's data comes from, for the names of its backups. */
  public Lineage lineage() {
    return Lineage.of(
        Objects.toString(getStatus().deployment(), getMetadata().getUid()),
        Optional.ofNullable(getStatus().restore())
            .map(RestoreStatus::id)
            .or(() -> Optional.ofNullable(getSpec().at("/restore/backup").textValue())));
  }
}
