package dev.dedalus.operator.volumes;

import dev.dedalus.operator.build.Blueprint;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.UnaryOperator;

/** The volumes of a new protocol. */
public final class FirstVolumes {
  private FirstVolumes() {}

  /** Returns a function that adds the volume record to the objects of a blueprint. */
  public static UnaryOperator<HasMetadata> of(Blueprint blueprint) {
    ClaimSettings settings = ClaimSettings.of(blueprint.spec().durability(), List.of());
    return new NodeTemplates(List.of(), settings)::complete;
  }
}
