package dev.dedalus.operator.validate;

import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestReader;
import dev.dedalus.crds.status.Reason;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ManifestInputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.validate.LibraryState.Update;
import dev.dedalus.syntax.Finding;
import java.util.List;
import java.util.Optional;

/** Checks specs and their programs on the calling thread, without a limit on memory or time. */
public final class ProgramChecker {
  private final CheckedPrograms programs = new CheckedPrograms();

  /** Checks a request, and compares its program with that of the latest library revision. */
  public CheckOutcome check(CheckRequest request) {
    LibraryRevision revision = request.revision();
    ReadResult reading = read(request);
    Update update =
        revision.equals(LibraryRevision.LATEST)
            ? Update.NONE
            : compare(
                reading,
                read(
                    new CheckRequest(
                        request.manifest(), request.configMap(), LibraryRevision.LATEST)));
    if (reading.inputs().isPresent()) {
      Inputs inputs = reading.inputs().get();
      return new CheckOutcome.Passed(ProgramSummary.of(inputs), inputs.goals(), update);
    }
    String hint = new LibraryState(revision, update).announcement().map("\n"::concat).orElse("");
    return new CheckOutcome.Failed(
        reason(reading.findings()), FindingMessage.of(reading.findings()) + hint);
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
}
