package dev.dedalus.inputs;

import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.manifest.Manifest;
import dev.dedalus.crds.manifest.ManifestCode;
import dev.dedalus.crds.manifest.ManifestProblem;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.KeyArguments;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Warns of cryptographic keys that every reader of a manifest or its plan can see. The default keys
 * of the library's benchmarks protect nothing, and get no warning.
 */
final class ExposedKeys {
  private static final String READERS = ", where the role `view` can read it";
  private static final String PAGE = " (docs/operate/secrets.md)";

  private ExposedKeys() {}

  static List<ManifestProblem> warnings(Manifest manifest, CheckedProgram program) {
    ProtocolSpec spec = manifest.protocol().spec();
    Set<Value> keys = constantKeys(program);
    List<ManifestProblem> warnings = new ArrayList<>();
    for (String name : spec.parameters().keySet()) {
      if (keys.remove(program.parameters().get(name))) {
        warnings.add(
            manifest.problem(
                ManifestCode.EXPOSED_KEY,
                "spec.parameters." + name,
                "the cryptographic key \"" + name + "\" is written in the manifest" + READERS,
                "put it into a Secret, and write "
                    + name
                    + ": "
                    + ParameterValues.REFERENCE
                    + PAGE));
      }
    }
    if (!keys.isEmpty() && spec.program().library() == null) {
      warnings.add(
          manifest.problem(
              ManifestCode.EXPOSED_KEY,
              "spec.program",
              "a cryptographic key is written in the program" + READERS,
              "make it a parameter, and set that to " + ParameterValues.REFERENCE + PAGE));
    }
    return warnings;
  }

  private static Set<Value> constantKeys(CheckedProgram program) {
    Set<Value> keys = new HashSet<>();
    for (Term key : KeyArguments.of(program)) {
      switch (key) {
        case Term.Named named -> keys.add(named.value());
        case Term.Constant constant -> keys.add(constant.value());
        default -> {}
      }
    }
    SecretParameter.of(program).values().forEach(secret -> keys.remove(secret.value()));
    return keys;
  }
}
