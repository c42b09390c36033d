package dev.dedalus.crds.resource;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import org.jspecify.annotations.Nullable;

/** A {@code DedalusPlan} as the API server stores it. */
@JsonClassDescription(
    "A DedalusPlan records one plan for a DedalusProtocol, and whether the plan may run. The"
        + " operator creates it, and stores the full plan in the ConfigMap of the same name. Do"
        + " not delete the active plan, and do not store plans in Git.")
@Group(ResourceNames.GROUP)
@Version(ResourceNames.VERSION)
@Kind(PlanResource.KIND)
@Singular("dedalusplan")
@Plural("dedalusplans")
@ShortNames("dedplan")
@AdditionalPrinterColumn(name = "Protocol", jsonPath = ".spec.protocol")
@AdditionalPrinterColumn(name = "State", jsonPath = ".status.state")
@AdditionalPrinterColumn(name = "Approved", jsonPath = ".spec.approved")
@AdditionalPrinterColumn(
    name = "Pods",
    jsonPath = ".status.pods",
    type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
    name = "Throughput",
    jsonPath = ".status.predictedThroughput",
    type = AdditionalPrinterColumn.Type.NUMBER)
@AdditionalPrinterColumn(
    name = "Age",
    jsonPath = ".metadata.creationTimestamp",
    type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
    name = "Shards",
    jsonPath = ".status.shards",
    type = AdditionalPrinterColumn.Type.INTEGER)
public final class PlanResource extends CustomResource<PlanSpec, PlanStatus> implements Namespaced {
  private static final long serialVersionUID = 1L;

  /** The entry of the ConfigMap with the whole plan: JSON, packed by gzip. */
  public static final String WHOLE_PLAN = "plan.json.gz";

  /** The entry of that ConfigMap with the address of each pod, by the name of its process. */
  public static final String ADDRESSES = "addresses.json";

  /** The kind. */
  public static final String KIND = "DedalusPlan";

  @Override
  protected @Nullable PlanSpec initSpec() {
    return null;
  }

  @Override
  protected @Nullable PlanStatus initStatus() {
    return null;
  }
}
