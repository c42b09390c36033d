package dev.dedalus.inputs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.cost.CostFactors;
import dev.dedalus.cost.MachineProfile;
import dev.dedalus.cost.ProfileJson;
import dev.dedalus.crds.PlanPolicy;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.encoding.Json;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.syntax.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads {@code spec.plan.profile} and {@code spec.plan.costFactors}. */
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

  static List<ManifestProblem> checkFactors(Manifest manifest, CheckedProgram program) {
    List<String> names =
        Stream.concat(
                program.components().stream().map(Component::name), Stream.of(CostFactors.ROUTER))
            .toList();
    List<ManifestProblem> problems = new ArrayList<>();
    if (check(manifest).isEmpty()) {
      of(manifest.protocol().spec().plan().profile())
          .components()
          .mismatch(program)
          .ifPresent(mismatch ->
              problems.add(
                  manifest.problem(
                      ManifestCode.NOT_ALLOWED,
                      PATH,
                      PATH + " " + mismatch,
                      "remove it, and run dedalus calibrate with this manifest")));
    }
    manifest
        .protocol()
        .spec()
        .plan()
        .costFactors()
        .forEach((name, factor) -> {
          String path = "spec.plan.costFactors." + name;
          if (!names.contains(name)) {
            String message = "the program has no component \"" + name + "\"";
            problems.add(
                manifest.problem(
                    ManifestCode.UNKNOWN_NAME, path, message, Suggestion.listing(name, names)));
          } else if (factor < CostFactors.MIN || factor > CostFactors.MAX) {
            problems.add(
                manifest.problem(
                    ManifestCode.NOT_ALLOWED,
                    path,
                    path + " is " + factor,
                    "it must be from 0.001 to 10000"));
          }
        });
    return problems;
  }

  static MachineProfile of(PlanPolicy policy) {
    return of(policy.profile()).withFactors(CostFactors.from(policy.costFactors()));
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
