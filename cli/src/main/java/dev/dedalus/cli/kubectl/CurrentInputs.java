package dev.dedalus.cli.kubectl;

import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.planner.search.Planner;
import java.util.List;

/**
 * Brings a stored plan up to date with its protocol's spec. A plan's ConfigMap is immutable, so it
 * keeps its first workload and goals while edits lead to the same pods.
 */
final class CurrentInputs {
  private CurrentInputs() {}

  /**
   * Returns the plan with the spec's workload and goals, or as it is if the spec does not fit it.
   */
  static Plan of(Plan stored, ProtocolResource protocol) {
    return ManifestReader.read("spec", protocol.manifestText())
        .manifest()
        .flatMap(manifest ->
            ManifestInputs.withProgram(manifest, stored.program())
                .map(inputs ->
                    update(stored, inputs, manifest.protocol().spec().goals().autoscale() != null)))
        .orElse(stored);
  }

  /** The autoscaler's goals and the operator's further bounds are only in the stored plan. */
  private static Plan update(Plan stored, Inputs inputs, boolean isAutoscaled) {
    Goals goals =
        isAutoscaled
            ? stored.goals()
            : inputs
                .goals()
                .withShards(stored.goals().shards())
                .disabling(List.copyOf(stored.goals().disabled()));
    return Planner.reestimate(stored, inputs.workload(), goals, inputs.profile());
  }
}
