package dev.dedalus.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.encoding.Json;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.JarHashes;
import dev.dedalus.placement.Computation;
import dev.dedalus.placement.Distribution;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.SecretParameter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The fingerprints of what a process computes with, but a plan only names. WALs and their copies
 * record them, and peers exchange them, so that one replica never computes other results than
 * another (docs/decisions/0107-external-inputs-have-fingerprints.md).
 *
 * <p>Only entries that both sides have are compared. Data and peers of release 6 have none.
 *
 * @param functions the {@link JarHashes} of each custom function
 * @param secrets the fingerprint of each loaded {@link SecretParameter}, by its path
 */
public record ExternalInputs(
    SortedMap<String, List<String>> functions, SortedMap<String, String> secrets) {
  public static final ExternalInputs NONE = new ExternalInputs(new TreeMap<>(), new TreeMap<>());

  private static final String FUNCTIONS = "functions";
  private static final String SECRETS = "secrets";

  public ExternalInputs {
    functions = Collections.unmodifiableSortedMap(new TreeMap<>(functions));
    secrets = Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
  }

  /** Returns the inputs with which this process runs the rules of a program. */
  public static ExternalInputs of(CheckedProgram program) {
    SortedMap<String, String> secrets = new TreeMap<>();
    for (SecretParameter secret : SecretParameter.of(program).values()) {
      secret.loaded().ifPresent(loaded -> secrets.put(secret.path(), loaded.fingerprint()));
    }
    return new ExternalInputs(
        FunctionRegistry.INSTALLED.jarHashes(program.functions().keySet()), secrets);
  }

  /** Returns the inputs of a router, which computes only partition keys. No key has a secret. */
  public static ExternalInputs ofRouter(Placement placement) {
    List<String> called =
        placement.parts().stream()
            .flatMap(part ->
                part.distribution() instanceof Distribution.ByKey(var keys)
                    ? keys.values().stream()
                    : Stream.empty())
            .flatMap(key -> key.terms().stream())
            .flatMap(ExternalInputs::calls)
            .toList();
    return new ExternalInputs(FunctionRegistry.INSTALLED.jarHashes(called), NONE.secrets);
  }

  private static Stream<String> calls(Computation term) {
    return Stream.concat(
        term instanceof Computation.Call call ? Stream.of(call.function()) : Stream.empty(),
        term.operands().stream().flatMap(ExternalInputs::calls));
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Returns these inputs, with the recorded ones for the entries that they lack. */
  public ExternalInputs orElse(ExternalInputs recorded) {
    SortedMap<String, List<String>> allFunctions = new TreeMap<>(recorded.functions);
    allFunctions.putAll(functions);
    SortedMap<String, String> allSecrets = new TreeMap<>(recorded.secrets);
    allSecrets.putAll(secrets);
    return new ExternalInputs(allFunctions, allSecrets);
  }

  /**
   * Says why this process must not continue from other inputs or work beside them, and what to do.
   *
   * @param holder a clause that ends in "with", such as {@code replica-1-0 runs with}
   */
  public Optional<String> mismatch(ExternalInputs other, String holder) {
    return functionMismatch(other, holder).or(() -> secretMismatch(other, holder));
  }

  /** The text omits the fingerprints, because it reaches logs and statuses. */
  private Optional<String> secretMismatch(ExternalInputs other, String holder) {
    return secrets.entrySet().stream()
        .filter(
            own -> !own.getValue().equals(other.secrets.getOrDefault(own.getKey(), own.getValue())))
        .findFirst()
        .map(own ->
            ("%s another value of the Secret key %s. Restore that value. To change it, refer to"
                    + " another Secret or key (docs/operate/secrets.md#change-a-key)")
                .formatted(holder, own.getKey()));
  }

  private Optional<String> functionMismatch(ExternalInputs other, String holder) {
    for (Map.Entry<String, List<String>> function : functions.entrySet()) {
      List<String> own = function.getValue();
      List<String> others = other.functions.getOrDefault(function.getKey(), own);
      if (!own.contains(others.getFirst()) && !others.contains(own.getFirst())) {
        return Optional.of(
            ("the jar of function `%s` has the hash %s, but %s the jar %s. Use that jar, or list"
                    + " its hash in the file %s of this one (docs/write/functions.md#change-a-jar)")
                .formatted(
                    function.getKey(),
                    own.getFirst(),
                    holder,
                    others.getFirst(),
                    JarHashes.REPLACES));
      }
    }
    return Optional.empty();
  }

  public ObjectNode toJson() {
    ObjectNode json = Json.MAPPER.createObjectNode();
    json.set(FUNCTIONS, Json.MAPPER.valueToTree(functions));
    json.set(SECRETS, Json.MAPPER.valueToTree(secrets));
    return json;
  }

  /** Reads the result of {@link #toJson}. A missing node means {@link #NONE}. */
  public static ExternalInputs read(JsonNode json) {
    SortedMap<String, List<String>> functions = new TreeMap<>();
    for (Map.Entry<String, JsonNode> function : json.path(FUNCTIONS).properties()) {
      List<String> hashes = function.getValue().valueStream().map(JsonNode::asText).toList();
      if (!hashes.isEmpty()) {
        functions.put(function.getKey(), hashes);
      }
    }
    SortedMap<String, String> secrets = new TreeMap<>();
    json.path(SECRETS).forEachEntry((path, fingerprint) -> secrets.put(path, fingerprint.asText()));
    return new ExternalInputs(functions, secrets);
  }
}
