package dev.dedalus.inputs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.encoding.Json;
import java.util.List;
import java.util.Map;

/** Reads the machine profile in {@code spec.plan.profile}. */
public final class ManifestProfile {
  private static final String PATH = "spec.plan.profile";

  private ManifestProfile() {}

  static List<ManifestProblem> check(Manifest manifest) {
    try {
      var _ = of(manifest.protocol().spec().plan().profile());
      return List.of();
    } catch (IllegalArgumentException invalid) {
      return List.of(
          manifest.problem(
              ManifestCode.NOT_ALLOWED,
              PATH,
              PATH + " is not a machine profile: " + invalid.getMessage(),
              "copy the contents of the file that dedalus calibrate writes"));
    }
  }

  /**
   * Returns the profile with these fields, or the shipped profile if there are none.
   *
   * @throws IllegalArgumentException if the fields are no profile
   */
  public static MachineProfile of(Map<String, JsonNode> fields) {
    return fields.isEmpty()
        ? MachineProfile.SHIPPED
        : ProfileJson.read(Json.MAPPER.createObjectNode().setAll(fields).toString());
  }
}
