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
 * @param inputs present exactly when no finding is an error
 * @param files where the program has found the files that it includes
 */
public record ReadResult(
    SourceText source,
    Optional<Manifest> manifest,
    List<Finding> findings,
    Optional<Inputs> inputs,
    IncludedTexts files) {
  public ReadResult {
    findings = List.copyOf(findings);
  }

  /** Creates the result for a file whose includes are on disk. */
  public ReadResult(
      SourceText source,
      Optional<Manifest> manifest,
      List<Finding> findings,
      Optional<Inputs> inputs) {
    this(source, manifest, findings, inputs, new FolderFiles());
  }
}
