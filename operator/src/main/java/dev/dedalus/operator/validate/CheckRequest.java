package dev.dedalus.operator.validate;

import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.library.LibraryRevision;
import java.util.List;
import java.util.Optional;

/**
 * Everything that the check of a spec and its program depends on.
 *
 * @param manifest JSON that the manifest reader accepts
 * @param wraps whether the program keeps the arithmetic of plans before 0.7.0
 */
public record CheckRequest(
    String manifest,
    Optional<ConfigMapProgram> configMap,
    LibraryRevision revision,
    boolean wraps) {
  /** Creates the request for a new program. */
  public CheckRequest(
      String manifest, Optional<ConfigMapProgram> configMap, LibraryRevision revision) {
    this(manifest, configMap, revision, false);
  }

  /** Returns a hash that equal requests share. */
  public String hash() {
    return InputsHash.hash(
        List.of(manifest, configMap.stream().toList(), revision.number(), wraps));
  }
}
