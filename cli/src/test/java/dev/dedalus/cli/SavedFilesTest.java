package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as people and editors save them: read as the clean one, or refused with the cause. */
class SavedFilesTest {
  private static final Path MANIFEST = Path.of("../crds/samples/voting-small.yaml");
  private static final Path PROGRAM =
      Path.of("../optimizer/language/src/main/resources/dev/dedalus/library/benchmark/voting.ded");

  private static final Charset UTF_8 = StandardCharsets.UTF_8;

  @TempDir private Path folder = Path.of("");

  @Test
  void marksEncodingsAndLineEndsChangeNothing() throws IOException {
    String manifest = Files.readString(MANIFEST);
    String clean = plan("clean.yaml", manifest.getBytes(UTF_8));
    for (Map.Entry<String, byte[]> saved : saved(manifest).entrySet()) {
      assertEquals(clean, plan("saved.yaml", saved.getValue()), saved.getKey());
    }
    String program = Files.readString(PROGRAM);
    String base = plan("clean.ded", program.getBytes(UTF_8));
    for (Map.Entry<String, byte[]> saved : saved(program).entrySet()) {
      assertEquals(base, plan("SAVED.DED", saved.getValue()), saved.getKey());
    }
  }

  @Test
  void documentsAroundAManifestChangeNothing() throws IOException {
    String manifest = Files.readString(MANIFEST);
    String clean = plan("clean.yaml", manifest.getBytes(UTF_8));
    String other = "apiVersion: v1\nkind: Service\nmetadata: {name: s}\n";
    for (String text :
        List.of(
            "---\n" + manifest,
            manifest + "---\n",
            manifest + "...\n",
            other + "---\n" + manifest,
            manifest + "\n---\n" + other,
            "# only a comment\n---\n" + manifest)) {
      assertEquals(clean, plan("saved.yaml", text.getBytes(UTF_8)), text);
    }
  }

  @Test
  void anEncodingThatIsNotSaidIsNamed() throws IOException {
    byte[] bytes = "program p;\n// caf\u00E9\n".getBytes(StandardCharsets.ISO_8859_1);
    Outcome outcome = Outcome.of("check", write("latin.ded", bytes));
    assertEquals(1, outcome.status());
    assertTrue(
        outcome
            .errors()
            .endsWith(
                "latin.ded is not valid UTF-8 text: line 2 has the byte E9; save the file as UTF-8\n"),
        outcome.errors());
  }

  @Test
  void aProgramMayStandInAConfigMapOfTheFile() throws IOException {
    String manifest =
        Files.readString(MANIFEST)
            .replace("library: benchmark/voting", "configMapRef: {name: texts, key: voting}");
    String map =
        "\n---\nkind: ConfigMap\nmetadata: {name: texts}\ndata:\n  voting: |\n"
            + Files.readString(PROGRAM).indent(4);
    Outcome outcome = Outcome.of("check", write("both.yaml", (manifest + map).getBytes(UTF_8)));
    assertEquals(0, outcome.status(), outcome.out() + outcome.errors());
    Outcome alone = Outcome.of("check", write("alone.yaml", manifest.getBytes(UTF_8)));
    assertTrue(alone.out().contains("DED-0808"), alone.out());
  }

  @Test
  void aStoredPlanIsReadWhereItsManifestIs() throws IOException {
    String stored = Outcome.of("plan", MANIFEST.toString()).out();
    String file = write("plan.json", stored.getBytes(UTF_8));
    assertEquals(stored, Outcome.of("plan", file).out());
    assertEquals(
        Outcome.of("explain", MANIFEST.toString()).out(), Outcome.of("explain", file).out());
    assertEquals(2, Outcome.of("explain", "--base", file).status());
    String changed =
        write("changed.json", stored.replace("\"hash\": \"", "\"hash\": \"0").getBytes(UTF_8));
    Outcome refused = Outcome.of("explain", changed);
    assertEquals(1, refused.status());
    assertTrue(refused.errors().contains("is not a valid plan"), refused.errors());
  }

  private static Map<String, byte[]> saved(String text) {
    Map<String, byte[]> all = new LinkedHashMap<>();
    all.put("mark", ("\uFEFF" + text).getBytes(UTF_8));
    all.put("Windows", text.replace("\n", "\r\n").getBytes(UTF_8));
    all.put("mark, Windows", ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8));
    all.put("no last line end", text.stripTrailing().getBytes(UTF_8));
    all.put("UTF-16, big end", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16BE));
    all.put("UTF-16, little end", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
    all.put("UTF-32", ("\uFEFF" + text).getBytes(StandardCharsets.UTF_32LE));
    return all;
  }

  private String plan(String name, byte[] bytes) throws IOException {
    Outcome outcome = Outcome.of("plan", "--base", write(name, bytes));
    assertEquals(0, outcome.status(), name + ": " + outcome.errors());
    return outcome.out();
  }

  private String write(String name, byte[] bytes) throws IOException {
    return Files.write(folder.resolve(name), bytes).toString();
  }
}
