package dev.dedalus.operator.validate;

import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.inputs.ShardingFindings;
import dev.dedalus.syntax.Finding;
import java.util.List;

/** Checks specs and their programs on the calling thread, without a limit on memory or time. */
public final class ProgramChecker {
  private final CheckedPrograms programs = new CheckedPrograms();

  /** Checks a request. */
  public CheckOutcome check(CheckRequest request) {
    ReadResult reading = ShardingFindings.addTo(compile(request));
    List<Finding> errors = reading.findings().stream().filter(Finding::error).toList();
    return reading
        .runnable()
        .<CheckOutcome>map(
            inputs -> new CheckOutcome.Passed(ProgramSummary.of(inputs, reading), inputs.goals()))
        .orElseGet(() -> new CheckOutcome.Failed(reason(errors), FindingMessage.of(errors)));
  }

  /** Returns the planner's inputs for a request that {@link Validation} has admitted. */
  public ReadResult read(CheckRequest request) {
    return compile(request).forStoredData();
  }

  private ReadResult compile(CheckRequest request) {
    Manifest manifest =
        Validation.unplaced(
            ManifestReader.read("spec", request.manifest()).manifest().orElseThrow());
    String hash =
        InputsHash.ofProgram(manifest.protocol().spec(), request.configMap(), request.revision());
    ReadResult reading =
        ManifestInputs.of(
            manifest, request.configMap(), request.revision(), check -> programs.of(hash, check));
    ReadResult kept = request.keepsBinary() ? reading.binaryByDefault() : reading;
    return request.wraps() ? kept.wrapping() : kept;
  }

  private static Reason reason(List<Finding> errors) {
    boolean inProgram =
        errors.stream()
            .filter(one -> !one.isRefusal())
            .anyMatch(one -> one.path().isEmpty() || one.path().endsWith(".inline"));
    return inProgram ? Reason.ProgramInvalid : Reason.SpecInvalid;
  }
}
