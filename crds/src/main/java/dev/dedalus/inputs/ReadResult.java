package dev.dedalus.inputs;

import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.SourceText;
import java.util.List;
import java.util.Optional;

/**
 * The result of reading a file.
 *
 * @param source the file
 * @param manifest present where the file is a manifest that could be read
 * @param findings warnings included
 * @param runnable present if the only errors are {@linkplain Finding#isRefusal refusals}
 * @param files where the program has found the files that it includes
 */
public record ReadResult(
    SourceText source,
    Optional<Manifest> manifest,
    List<Finding> findings,
    Optional<Inputs> runnable,
    IncludedTexts files) {
  public ReadResult {
    findings = List.copyOf(findings);
  }

  /** Creates the result for a file whose includes are on disk. */
  public ReadResult(
      SourceText source,
      Optional<Manifest> manifest,
      List<Finding> findings,
      Optional<Inputs> runnable) {
    this(source, manifest, findings, runnable, new FolderFiles());
  }

  /** Returns the inputs, exactly when no finding is an error. */
  public Optional<Inputs> inputs() {
    return runnable.filter(_ -> findings.stream().noneMatch(Finding::error));
  }

  /**
   * Returns the result for a program that already has stored data. Its refusals become warnings,
   * because a new error must not lock data away.
   */
  public ReadResult forStoredData() {
    return withFindings(
        findings.stream().map(one -> one.isRefusal() ? one.asWarning() : one).toList());
  }

  /** Returns the result for a program that keeps the arithmetic of plans before 0.7.0. */
  public ReadResult wrapping() {
    return new ReadResult(source, manifest, findings, runnable.map(Inputs::wrapping), files);
  }

  /** Returns the result for a stored plan for binary clients, which replace the default ones. */
  public ReadResult binaryByDefault() {
    return manifest.stream()
            .allMatch(one -> ManifestWorkload.hasDefaultTransport(one.protocol().spec()))
        ? new ReadResult(source, manifest, findings, runnable.map(Inputs::binary), files)
        : this;
  }

  /**
   * Returns the result that gives the plans of release 2, by which the operator finds that
   * release's volumes.
   */
  ReadResult asInRelease2() {
    Optional<Inputs> priced = runnable.map(inputs -> inputs.on(inputs.profile().dividingFsyncs()));
    return new ReadResult(source, manifest, findings, priced, files).wrapping().binaryByDefault();
  }

  /** Returns the same result with other findings. */
  ReadResult withFindings(List<Finding> others) {
    return new ReadResult(source, manifest, others, runnable, files);
  }

  /** Whether the file names a program of the library. */
  public boolean isLibraryProgram() {
    return manifest.filter(one -> one.protocol().spec().program().library() != null).isPresent();
  }
}
