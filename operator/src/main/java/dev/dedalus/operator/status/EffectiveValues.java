package dev.dedalus.operator.status;

import dev.dedalus.cost.CostFactors;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.status.ProtocolStatus.Effective;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.validate.InputsHash;
import dev.dedalus.operator.validate.ScalingTarget;
import dev.dedalus.operator.validate.Validated;
import java.util.Optional;

/** Computes {@code status.effective}: the values in use where the spec leaves them out. */
final class EffectiveValues {
  private EffectiveValues() {}

  static Optional<Effective> of(Validated validated, Optional<PlanResource> running) {
    if (!(validated instanceof Validated.Valid valid)) {
      return Optional.empty();
    }
    ScalingTarget target = valid.target();
    int latest = LibraryRevision.LATEST.number();
    int revision =
        running
            .filter(plan -> !valid.isProgramOf(plan))
            .map(InputsHash::revision)
            .orElse(valid.source().revision())
            .number();
    return Optional.of(
        new Effective(
            valid.program().parameters(),
            valid.program().workload(),
            running
                .map(plan -> plan.getSpec().current().routers())
                .orElse(valid.spec().access().routers().min()),
            target.throughput() == 0 ? null : target.throughput(),
            target.shardsMax() == 0 ? null : target.shardsMax(),
            target.routersMin() == 0 ? null : target.routersMin(),
            target.homes() == 0 ? null : target.homes(),
            target.factors().equals(CostFactors.NONE) ? null : target.factors().byName(),
            revision,
            revision < latest ? latest : null));
  }
}
