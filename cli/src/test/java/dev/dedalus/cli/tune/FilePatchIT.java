package dev.dedalus.cli.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.value.Value;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies each edit both by writing it and with the real {@code patch}. */
class FilePatchIT {
  private static final String BEFORE = "program p(a: int, b: int);\n\n// größer\ncomponent c {}\n";
  private static final String AFTER = BEFORE.replace("{}", "{\n\n}");
  private static final String MANIFEST =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: p}
      spec:
        parameters: {a: 8, b: 2}  # sizes
      """;

  @TempDir private Path folder = Path.of("");

  @Test
  void keepsTheMarkTheLineEndsAndAMissingLastNewline() throws Exception {
    String before = BEFORE.strip().replace("\n", "\r\n");
    String after = AFTER.strip().replace("\n", "\r\n");
    Path file = Files.writeString(folder.resolve("my program.ded"), "\uFEFF" + before);
    assertApplies(patch(new TextDiff(file.toString(), before, after)), file, "\uFEFF" + after);
  }

  @Test
  void editsAConfigMapAndTheParametersInTheManifest() throws Exception {
    String head = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\ndata:\n  p.ded: |\n";
    String tail = "---\n" + MANIFEST + "  program: {configMapRef: {name: m, key: p.ded}}\n";
    Path file =
        Files.writeString(
            folder.resolve("p.yaml"), (head + indented(BEFORE) + tail).replace("\n", "\r\n"));
    assertApplies(
        inManifest(file, Map.of("a", Value.of(16), "b", Value.of(4))),
        file,
        (head + indented(AFTER) + tail.replace("a: 8, b: 2", "a: 16, b: 4")).replace("\n", "\r\n"));
  }

  @Test
  void refusesAQuotedProgram() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("p.yaml"),
            MANIFEST + "  program: {inline: \"" + BEFORE.replace("\n", "\\n") + "\"}\n");
    FilePatch patch = inManifest(file, Map.of());
    assertTrue(patch.unified().contains("+component c {"));
    assertTrue(
        String.valueOf(assertThrows(CommandException.class, patch::write).getMessage())
            .contains("YAML block"));
  }

  @Test
  void keepsALinkThePermissionsAndUtf16() throws Exception {
    Path file =
        Files.writeString(folder.resolve("real.ded"), "\uFEFF" + BEFORE, StandardCharsets.UTF_16LE);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    Path link = Files.createSymbolicLink(folder.resolve("link.ded"), file);
    patch(new TextDiff(link.toString(), BEFORE, AFTER)).write();
    assertEquals("\uFEFF" + AFTER, Files.readString(file, StandardCharsets.UTF_16LE));
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void writesNothingIfOneFileHasChanged() throws Exception {
    Path first = Files.writeString(folder.resolve("a.ded"), BEFORE);
    Path second = Files.writeString(folder.resolve("b.ded"), "// saved meanwhile\n");
    assertThrows(
        CommandException.class,
        patch(
                new TextDiff(first.toString(), BEFORE, AFTER),
                new TextDiff(second.toString(), BEFORE, AFTER))
            ::write);
    assertEquals(BEFORE, Files.readString(first));
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(2, files.count());
    }
  }

  private void assertApplies(FilePatch patch, Path file, String expected) throws Exception {
    byte[] original = Files.readAllBytes(file);
    Path diff =
        Files.writeString(folder.resolve("edit.diff"), patch.unified().replace(folder + "/", ""));
    patch.write();
    assertEquals(expected, Files.readString(file));
    Files.write(file, original);
    Process process =
        new ProcessBuilder("patch", "-p0", "--binary", "--batch", "--fuzz=0", "-i", diff.toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertEquals(expected, Files.readString(file));
  }

  private static String indented(String program) {
    return program.replaceAll("(?m)^(?=.)", "    ");
  }

  private static FilePatch patch(TextDiff... texts) {
    return new FilePatch(List.of(texts), Optional.empty());
  }

  private static FilePatch inManifest(Path file, Map<String, Value> parameters)
      throws CommandException {
    ReadResult reading = InputReader.read(file, Map.of());
    String name =
        reading
            .inputs()
            .orElseThrow(() -> new AssertionError(reading.findings()))
            .program()
            .source()
            .file();
    Advice advice =
        new Advice(
            "c",
            "",
            new Advice.Speed(1, 1, 1, 1),
            new Advice.Effects(List.of(), List.of(), List.of()),
            "",
            List.of(new TextDiff(name, BEFORE, AFTER)),
            new TreeMap<>(parameters));
    return FilePatch.of(advice, reading.manifest());
  }
}
