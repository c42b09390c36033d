package dev.dedalus.operator.validate;

import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.syntax.Finding;
import java.util.List;

/** Checks specs and their programs on the calling thread, without a limit on memory or time. */
public final class ProgramChecker {
  private final CheckedPrograms programs = new CheckedPrograms();

  /** Checks a request. */
  public CheckOutcome check(CheckRequest request) {
    ReadResult reading = read(request);
    return reading
        .inputs()
        .<CheckOutcome>map(
            inputs -> new CheckOutcome.Passed(ProgramSummary.of(inputs), inputs.goals()))
        .orElseGet(() ->
            new CheckOutcome.Failed(
                reason(reading.findings()), FindingMessage.of(reading.findings())));
  }

  /** Returns the planner's inputs, or the findings that prevent planning. */
  public ReadResult read(CheckRequest request) {
    Manifest manifest =
        Validation.unplaced(
            ManifestReader.read("spec", request.manifest()).manifest().orElseThrow());
    String hash =
        InputsHash.ofProgram(manifest.protocol().spec(), request.configMap(), request.revision());
    return ManifestInputs.of(
        manifest, request.configMap(), request.revision(), check -> programs.of(hash, check));
  }

  private static Reason reason(List<Finding> findings) {
    List<Finding> errors = findings.stream().filter(Finding::error).toList();
    boolean inProgram =
        errors.stream().anyMatch(one -> one.path().isEmpty() || one.path().endsWith(".inline"));
    return inProgram ? Reason.ProgramInvalid : Reason.SpecInvalid;
  }
}
