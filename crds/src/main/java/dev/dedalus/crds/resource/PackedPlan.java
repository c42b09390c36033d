package dev.dedalus.crds.resource;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.plan.Plan;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.Optional;

/** Reads the full plan from the ConfigMap of a {@code DedalusPlan}. */
public record PackedPlan(ConfigMap map) {
  /**
   * Takes the result of looking up a plan's ConfigMap.
   *
   * @throws IOException if the ConfigMap is absent
   */
  public static PackedPlan require(String name, Optional<ConfigMap> found) throws IOException {
    return new PackedPlan(found.orElseThrow(() -> missing(name)));
  }

  /** Parses and checks the plan. */
  public Plan read() throws IOException {
    return PlanFile.read(bytes(), "ConfigMap " + name());
  }

  /** Returns the plan's JSON without parsing it. */
  public String text() throws IOException {
    return PlanFile.text(bytes(), "in ConfigMap " + name());
  }

  private InputStream bytes() throws IOException {
    String packed = map.getBinaryData().get(PlanResource.WHOLE_PLAN);
    if (packed == null) {
      throw missing(name());
    }
    return new ByteArrayInputStream(Base64.getDecoder().decode(packed));
  }

  private String name() {
    return map.getMetadata().getName();
  }

  private static IOException missing(String name) {
    return new IOException("there is no ConfigMap " + name + " with a plan");
  }
}
