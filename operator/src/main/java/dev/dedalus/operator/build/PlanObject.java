package dev.dedalus.operator.build;

import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.PlanSpec;
import dev.dedalus.crds.resource.PlanSpec.Sizing;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;

/** Builds a {@code DedalusPlan}. */
public final class PlanObject {
  /** An annotation with the hash of the planner's inputs. The same inputs need no new search. */
  public static final String INPUTS = "dedalus.dev/inputs";

  private PlanObject() {}

  /** Returns the hash of the inputs from which a plan was last made; empty if it is unknown. */
  public static String inputs(PlanResource plan) {
    Map<String, String> annotations = plan.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(INPUTS, "");
  }

  /**
   * Builds the object without its approval, which only a user writes.
   *
   * @param sizing the sizes that can change in place; omitted if they equal the plan's
   */
  public static PlanResource of(Blueprint blueprint, Sizing sizing, String inputs) {
    PlanResource plan = new PlanResource();
    plan.setMetadata(
        new ObjectMetaBuilder(CommonMetadata.of(blueprint, blueprint.planName()))
            .addToAnnotations(INPUTS, inputs)
            .build());
    boolean asPlanned = sizing.equals(Sizing.of(blueprint.plan()));
    plan.setSpec(
        new PlanSpec(
            blueprint.protocol(),
            blueprint.plan(),
            asPlanned ? null : sizing,
            blueprint.move(),
            null));
    return plan;
  }
}
