package dev.dedalus.operator.validate;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.inputs.ConfigMapProgram;
import dev.dedalus.inputs.ManifestWorkload;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.plan.ClientCalls;
import java.util.List;
import java.util.Optional;

/**
 * Everything that the check of a spec and its program depends on.
 *
 * @param manifest JSON that the manifest reader accepts
 * @param wraps whether the program keeps the arithmetic of plans before 0.7.0
 * @param keepsBinary whether the binary clients of a stored plan replace the default transport
 */
public record CheckRequest(
    String manifest,
    Optional<ConfigMapProgram> configMap,
    LibraryRevision revision,
    boolean wraps,
    boolean keepsBinary) {
  /** Creates the request for a new program. */
  public CheckRequest(
      String manifest, Optional<ConfigMapProgram> configMap, LibraryRevision revision) {
    this(manifest, configMap, revision, false, false);
  }

  /** Returns the clients for which a spec with this request is planned. */
  ClientCalls calls(ProtocolSpec spec) {
    return keepsBinary ? ClientCalls.BINARY : ManifestWorkload.calls(spec);
  }

  /** Returns a hash that equal requests share. */
  public String hash() {
    return InputsHash.hash(
        List.of(manifest, configMap.stream().toList(), revision.number(), wraps, keepsBinary));
  }
}
