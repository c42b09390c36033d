package dev.dedalus.operator.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.manifest.ManifestResult;
import dev.dedalus.crds.resource.ProtocolResource;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.fetch.Fetched;
import dev.dedalus.operator.fetch.ProgramText;
import dev.dedalus.operator.validate.LibraryState.Update;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Span;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Validates a resource with the same reader that the command line uses for files. */
public final class Validation {
  private Validation() {}

  /** Validates without a cache, and with the latest library revision as the initial one. */
  public static Validated of(Fetched fetched) {
    return of(fetched, LibraryRevision.LATEST, new LibraryUpdates(), new CheckedPrograms());
  }

  /** Validates with the library revision that applies if neither spec nor active plan has one. */
  public static Validated of(
      Fetched fetched, LibraryRevision initial, LibraryUpdates updates, CheckedPrograms programs) {
    ProtocolResource resource = fetched.protocol();
    JsonNode spec = resource.getSpec();
    if (spec != null && spec.path("paused").asBoolean()) {
      return new Validated.Paused();
    }
    if (spec != null && spec.path("hibernated").asBoolean()) {
      return new Validated.Hibernated();
    }
    ManifestResult result = ManifestReader.read("spec", text(resource));
    if (result.manifest().isEmpty()) {
      return new Validated.Invalid(Reason.SpecInvalid, problems(result.problems()));
    }
    Manifest manifest = unplaced(result.manifest().get());
    List<ManifestProblem> affinities = AffinityCheck.of(manifest);
    if (!affinities.isEmpty()) {
      return new Validated.Invalid(Reason.SpecInvalid, problems(affinities));
    }
    LibraryRevision running = fetched.activePlan().map(InputsHash::revision).orElse(initial);
    return switch (fetched.program()) {
      case ProgramText.InSpec _ -> check(manifest, Optional.empty(), running, updates, programs);
      case ProgramText.Found(ConfigMapProgram program) ->
          check(manifest, Optional.of(program), running, updates, programs);
      case ProgramText.Missing(String message) -> new Validated.Incomplete(message);
    };
  }

  /** What a resource says, if it can be read; whether that makes sense or not. */
  public static Optional<ProtocolSpec> spec(ProtocolResource resource) {
    return ManifestReader.read("spec", text(resource))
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

  private static Validated check(
      Manifest manifest,
      Optional<ConfigMapProgram> configMap,
      LibraryRevision running,
      LibraryUpdates updates,
      CheckedPrograms programs) {
    LibraryRevision revision = ManifestInputs.revision(manifest, running);
    ReadResult reading = read(manifest, configMap, revision, programs);
    ProtocolSpec spec = manifest.protocol().spec();
    String hash = InputsHash.withRevision(InputsHash.of(spec, configMap), revision);
    Supplier<Update> comparison =
        () -> compare(reading, read(manifest, configMap, LibraryRevision.LATEST, programs));
    Update update;
    if (!revision.isKnown() || revision.equals(LibraryRevision.LATEST)) {
      update = Update.NONE;
    } else {
      // A spec can be invalid because of a field that the hash omits.
      update = reading.inputs().isPresent() ? updates.of(hash, comparison) : comparison.get();
    }
    LibraryState library = new LibraryState(running, update);
    if (reading.inputs().isPresent()) {
      return new Validated.Valid(spec, reading, reading.inputs().get(), hash, library);
    }
    List<Finding> findings = reading.findings();
    return new Validated.Invalid(
        reason(findings),
        FindingMessage.of(findings) + library.announcement().map(hint -> "\n" + hint).orElse(""));
  }

  private static ReadResult read(
      Manifest manifest,
      Optional<ConfigMapProgram> configMap,
      LibraryRevision revision,
      CheckedPrograms programs) {
    String hash = InputsHash.ofProgram(manifest.protocol().spec(), configMap, revision);
    return ManifestInputs.of(manifest, configMap, revision, check -> programs.of(hash, check));
  }

  private static Update compare(ReadResult current, ReadResult latest) {
    if (latest.inputs().isEmpty() || programText(latest).equals(programText(current))) {
      return Update.NONE;
    }
    return isSharded(latest) && !isSharded(current) ? Update.ADDS_SHARDING : Update.CHANGES_PROGRAM;
  }

  private static boolean isSharded(ReadResult reading) {
    return reading.inputs().filter(inputs -> inputs.program().sharding().isDeclared()).isPresent();
  }

  private static Optional<String> programText(ReadResult reading) {
    return reading.inputs().map(inputs -> dev.dedalus.plan.ProgramText.of(inputs.program()));
  }

  private static Reason reason(List<Finding> findings) {
    List<Finding> errors = findings.stream().filter(Finding::error).toList();
    boolean inProgram =
        errors.stream().anyMatch(one -> one.path().isEmpty() || one.path().endsWith(".inline"));
    return inProgram ? Reason.ProgramInvalid : Reason.SpecInvalid;
  }

  /** Nobody wrote the text that places would lead into: problems have the fields' paths. */
  private static Manifest unplaced(Manifest manifest) {
    return new Manifest(manifest.file(), "", manifest.protocol(), Map.of(), Map.of());
  }

  private static String text(ProtocolResource resource) {
    ObjectNode manifest = JsonNodeFactory.instance.objectNode();
    manifest.put("apiVersion", DedalusProtocol.API_VERSION);
    manifest.put("kind", DedalusProtocol.KIND);
    manifest.putObject("metadata").put("name", resource.getMetadata().getName());
    manifest.set("spec", resource.getSpec());
    return manifest.toString();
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
