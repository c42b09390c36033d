package dev.dedalus.operator.validate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.manifest.ManifestResult;
import dev.dedalus.crds.resource.PlanResource;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.inputs.ManifestWorkload;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.build.PlanObject;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Span;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Validates a resource with the same reader that the command line uses for files. */
public final class Validation {
  private Validation() {}

  /**
   * Validates a resource. The result is empty while its program is being checked.
   *
   * @param stored the plan that runs, or that was recorded with the volumes that were found
   */
  public static Optional<Validated> of(
      Fetched fetched,
      LibraryRevision revision,
      Optional<PlanResource> stored,
      ProgramChecks checks) {
    ProtocolResource resource = fetched.protocol();
    JsonNode spec = resource.getSpec();
    if (spec != null && spec.path("paused").asBoolean()) {
      return Optional.of(new Validated.Paused());
    }
    if (spec != null && spec.path("hibernated").asBoolean()) {
      return Optional.of(new Validated.Hibernated());
    }
    ManifestResult result =
        ManifestReader.read("spec", new LossPermissions(resource).withoutUsed().manifestText());
    if (result.manifest().isEmpty()) {
      return Optional.of(new Validated.Invalid(Reason.SpecInvalid, problems(result.problems())));
    }
    Manifest manifest = unplaced(result.manifest().get());
    List<ManifestProblem> affinities = AffinityCheck.of(manifest);
    if (!affinities.isEmpty()) {
      return Optional.of(new Validated.Invalid(Reason.SpecInvalid, problems(affinities)));
    }
    if (fetched.program() instanceof ProgramText.Missing(String message)) {
      return Optional.of(new Validated.Incomplete(Reason.WaitingForProgram, message));
    }
    Optional<ConfigMapProgram> configMap =
        fetched.program() instanceof ProgramText.Found(ConfigMapProgram program)
            ? Optional.of(program)
            : Optional.empty();
    // Another transport would give a running protocol other pods, although nobody has asked for
    // that.
    boolean keepsBinary =
        ManifestWorkload.hasDefaultTransport(manifest.protocol().spec())
            && stored
                .map(plan -> plan.getSpec().current().transport() == null)
                .orElse(revision.equals(LibraryRevision.FIRST));
    CheckRequest request =
        new CheckRequest(resource.manifestText(), configMap, revision, false, keepsBinary);
    return checks
        .ask(ResourceID.fromResource(resource), request)
        .map(outcome -> result(manifest.protocol().spec(), request, outcome, stored));
  }

  /** What a resource says, if it can be read; whether that makes sense or not. */
  public static Optional<ProtocolSpec> spec(ProtocolResource resource) {
    return ManifestReader.read("spec", resource.manifestText())
        .manifest()
        .map(manifest -> manifest.protocol().spec());
  }

  /**
   * The spec, or one with default values if it cannot be read. The defaults are good only for work
   * that depends on the stored plan alone, such as completing a migration.
   */
  public static ProtocolSpec specOrDefaults(ProtocolResource resource) {
    String defaults =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: defaults}
        spec: {program: {library: kv}}
        """;
    return spec(resource)
        .orElseGet(
            () -> ManifestReader.read("spec", defaults).manifest().orElseThrow().protocol().spec());
  }

  private static Validated result(
      ProtocolSpec spec,
      CheckRequest request,
      CheckOutcome outcome,
      Optional<PlanResource> stored) {
    String hash = InputsHash.of(spec, request.configMap(), request.calls(spec));
    boolean ranBefore =
        stored
            .filter(plan -> InputsHash.revision(plan).number() < LibraryRevision.LATEST.number())
            .filter(plan -> InputsHash.ofSpec(PlanObject.inputs(plan)).equals(hash))
            .isPresent();
    return switch (outcome) {
      case CheckOutcome.Passed(var program, var goals) ->
          admit(
              KeptArithmetic.apply(
                  new Validated.Valid(
                      spec,
                      request,
                      program,
                      goals,
                      InputsHash.withRevision(hash, request.revision(), false)),
                  stored),
              stored);
      case CheckOutcome.Failed(Reason reason, String message) ->
          ranBefore && reason == Reason.ProgramInvalid
              ? new Validated.Uncompilable(spec, message)
              : new Validated.Invalid(reason, message);
    };
  }

  /** Refusals apply only to a program without stored data, which they would otherwise lock away. */
  private static Validated admit(Validated.Valid valid, Optional<PlanResource> stored) {
    boolean hasData =
        stored
            .map(plan -> valid.isProgramOf(plan) || valid.isSpecOf(plan))
            .orElse(
                valid.spec().restore() != null
                    || valid.source().revision().equals(LibraryRevision.FIRST));
    return valid
        .program()
        .refusals()
        .filter(_ -> !hasData)
        .<Validated>map(message -> new Validated.Invalid(Reason.ProgramInvalid, message))
        .orElse(valid);
  }

  /** Nobody wrote the text that places would lead into: problems have the fields' paths. */
  static Manifest unplaced(Manifest manifest) {
    return new Manifest(manifest.file(), "", manifest.protocol(), Map.of(), Map.of());
  }

  private static String problems(List<ManifestProblem> problems) {
    return problems.stream()
        .map(problem ->
            Finding.error(
                new SourceText("spec", ""),
                problem.code().code(),
                Span.NONE,
                problem.path(),
                problem.message(),
                problem.help().orElse("")))
        .map(FindingMessage::of)
        .collect(Collectors.joining("\n"));
  }
}
