package dev.dedalus.inputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.plan.SecretFiles;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanJson;
import dev.dedalus.plan.ShardBounds;
import dev.dedalus.query.Query;
import dev.dedalus.query.QueryException;
import dev.dedalus.query.QueryTable;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.KeyArguments;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parameter that refers to a Secret, from the manifest to the rules that a node runs. */
class SecretParametersTest {
  private static final String KEY = "8f3a".repeat(16);
  private static final String REFERENCE = "{key: {secretKeyRef: {name: keys, key: signing}}}";
  private static final String VAULT =
      """
      program vault(key: bytes = 0x0101010101010101010101010101010101010101010101010101010101010101);
      const same = key;
      function encrypt(key: bytes, plain: bytes) -> (sealed: bytes) pure;
      function decrypt(key: bytes, sealed: bytes) -> (plain: bytes) pure;
      request put(name: string, plain: bytes) sharded by name -> stored;
      request get(name: string) sharded by name -> found, otherwise missing;
      request drop(name: string) sharded by name -> stored;
      reply stored();
      reply found(plain: bytes);
      reply missing();
      service vault {
        table notes(name: string, sealed: bytes) key (name) sharded by name;
        notes{name, sealed: encrypt(key, plain)} :+ put{name, plain}.
        stored{} :~ put{}.
        delete notes{name} :+ drop{name}.
        stored{} :~ drop{}.
        found{plain: decrypt(same, sealed)} :~ get{name}, notes{name, sealed}.
      }
      """;

  @TempDir private Path secrets = Path.of("");

  @Test
  void theValueReachesTheRulesButNotThePlan() throws Exception {
    ReadResult read = read(VAULT, REFERENCE);
    assertEquals(List.of(), read.findings());
    String json =
        PlanJson.write(
            PlanningOutcome.search(
                    read, read.inputs().orElseThrow().withShards(ShardBounds.atLeast(2)))
                .plan()
                .orElseThrow());
    Plan plan = PlanJson.read(json);

    Plan loaded = SecretFiles.load(plan, files(KEY + "\n"));

    assertEquals(List.of(TypedValues.parse("0x" + KEY, Type.Basic.BYTES)), keys(loaded.program()));
    assertEquals(plan.nodesHash(), loaded.nodesHash());
    assertEquals(json, PlanJson.write(loaded));
    // WALs and backups store this text.
    assertEquals(
        "{\"functions\":{},\"secrets\":{\"keys/signing\":\"4f2b786a4c30740f\"}}",
        ExternalInputs.of(loaded.program()).toJson().toString());
  }

  @Test
  void anotherValueIsAMismatchThatQuotesNoFingerprint() throws IOException {
    CheckedProgram program = read(VAULT, REFERENCE).inputs().orElseThrow().program();
    ExternalInputs first = ExternalInputs.of(SecretFiles.load(program, files("0x" + KEY)));
    ExternalInputs second = ExternalInputs.of(SecretFiles.load(program, files("k".repeat(32))));

    assertEquals(
        "b runs with another value of the Secret key keys/signing. Restore that value. To change"
            + " it, refer to another Secret or key (docs/operate/secrets.md#change-a-key)",
        first.mismatch(ExternalInputs.read(second.toJson()), "b runs with").orElseThrow());
  }

  @Test
  void aMissingOrInvalidValueIsReportedWithoutItsContent() throws IOException {
    CheckedProgram program = read(VAULT, REFERENCE).inputs().orElseThrow().program();

    assertTrue(failure(program, Map.of()).contains("Set DEDALUS_SECRETS to a directory"));
    assertTrue(
        failure(program, Map.of(SecretFiles.VARIABLE, secrets.toString()))
            .contains("keys/signing is missing"));
    String invalid = failure(program, files(KEY + "0"));
    assertTrue(invalid.contains("neither 64 hexadecimal digits nor 32 bytes"), invalid);
    assertFalse(invalid.contains("8f3a8f3a"), invalid);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t(x) :+ put(_, _, x), x == key.",
        "t(same) :+ put(_, _, _).",
        "t(encrypt(x, key)) :+ put(_, _, x).",
        "t(encrypt(concat(key, x), x)) :+ put(_, _, x).",
        "table u(x: bytes) init (key);",
        "table u(x: bytes) init (encrypt(same, 0x00));"
      })
  void aSecretIsOnlyAKeyInRules(String statement) {
    String program =
        """
        program p(key: bytes);
        const same = key;
        function encrypt(key: bytes, plain: bytes) -> (sealed: bytes) pure;
        request put(id: int, x: bytes) -> found;
        reply found(id: int, x: bytes);
        component server {
          table t(x: bytes);
          found@c(id, encrypt(key, x)) :~ put(c, id, x), t(x).
          %s
        }
        """
            .formatted(statement);

    assertEquals(List.of("DED-0206"), codes(read(program, REFERENCE)));
  }

  @Test
  void aQueryCannotUseASecret() {
    CheckedProgram program = read(VAULT, REFERENCE).inputs().orElseThrow().program();

    QueryException refused =
        assertThrows(
            QueryException.class,
            () ->
                Query.of(
                    "notes{sealed}, p = decrypt(same, sealed)", program, QueryTable.of(program)));
    assertTrue(
        String.valueOf(refused.getMessage()).contains("`same`, which comes from a Secret"),
        refused.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{name: keys}",
        "{name: .., key: signing}",
        "{name: keys, key: ../signing}",
        "{name: keys, key: signing, optional: true}"
      })
  void anInvalidReferenceIsRefused(String reference) {
    assertEquals(
        List.of("DED-0810"), codes(read(VAULT, "{key: {secretKeyRef: " + reference + "}}")));
  }

  @Test
  void aKeyInTheManifestOrTheProgramGetsAWarning() {
    ReadResult inline = read(VAULT, "{key: \"0x" + KEY + "\"}");
    ReadResult byDefault = read(VAULT, "{}");

    assertEquals(List.of("DED-0813"), codes(inline));
    assertEquals("spec.parameters.key", inline.findings().getFirst().path());
    assertEquals(List.of("DED-0813"), codes(byDefault));
    assertEquals("spec.program", byDefault.findings().getFirst().path());
    assertTrue(inline.inputs().isPresent());
  }

  private Map<String, String> files(String content) throws IOException {
    Files.writeString(Files.createDirectories(secrets.resolve("keys")).resolve("signing"), content);
    return Map.of(SecretFiles.VARIABLE, secrets.toString());
  }

  private static String failure(CheckedProgram program, Map<String, String> environment) {
    return String.valueOf(
        assertThrows(IOException.class, () -> SecretFiles.load(program, environment)).getMessage());
  }

  private static List<Value> keys(CheckedProgram program) {
    return KeyArguments.of(program).stream()
        .map(key -> ((Term.Named) key).value())
        .distinct()
        .toList();
  }

  private static List<String> codes(ReadResult read) {
    return read.findings().stream().map(Finding::code).distinct().toList();
  }

  private static ReadResult read(String program, String parameters) {
    String manifest =
        """
        apiVersion: dedalus.dev/v1alpha1
        kind: DedalusProtocol
        metadata: {name: vault}
        spec:
          parameters: %s
          goals: {maxPods: 4}
          program:
            inline: |
        %s\
        """
            .formatted(parameters, program.indent(6));
    return ManifestInputs.read(new SourceText("vault.yaml", manifest));
  }
}
