package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.cli.Outcome;
import dev.dedalus.encoding.JsonValues;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A local run with a key from a file, through a restart, a backup and a restore. */
@Tag("slow-storage")
@Timeout(300)
class SecretsIT {
  private static final String KEY = "the first key, of 32 characters.";
  private static final String PROGRAM =
      """
      program stamps(key: bytes);
      function sign(key: bytes, v: string) -> (signature: bytes) pure;
      request stamp(text: string) -> stamped;
      reply stamped(signature: bytes);
      service office survives 0 {
        table stamps(text: string, signature: bytes) key (text);
        stamps{text, signature: sign(key, text)} :+ stamp{text}.
        stamped{signature: sign(key, text)} :~ stamp{text}.
      }
      """;

  @TempDir private Path temporary = Path.of("");
  @TempDir private Path work = Path.of("");

  @Test
  void theKeyIsUsedButNeverStoredAndCannotChange() throws Exception {
    Files.writeString(work.resolve("stamps.ded"), PROGRAM);
    Path file = Files.createDirectories(work.resolve("secrets/keys")).resolve("signing");
    Path backup = work.resolve("stamps.backup");
    requireRefusal("keys/signing is missing", run("data"));

    Files.writeString(file, KEY);
    try (Running running = Running.of(run("data"), temporary)) {
      requireSignsWithKey(running);
      Outcome taken = InProcess.run(temporary, "backup", "stamps", "-o", backup.toString());
      assertEquals(0, taken.status(), taken.toString());
    }
    requireNoKeyIn(work.resolve("data"), backup);

    Files.writeString(file, "k".repeat(32));
    String changed = "written with another value of the Secret key keys/signing";
    requireRefusal(changed, run("data"));
    requireRefusal(changed, run("restored", "--restore", backup.toString()));

    Files.writeString(file, HexFormat.of().formatHex(KEY.getBytes(StandardCharsets.UTF_8)) + "\n");
    try (Running running = Running.of(run("restored", "--restore", backup.toString()), temporary)) {
      requireSignsWithKey(running);
    }
  }

  private CliProcess run(String data, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("run", "--base", "--output", "json"));
    arguments.addAll(List.of("--data", work.resolve(data).toString()));
    arguments.addAll(List.of(options));
    arguments.addAll(
        List.of("-p", "key=secretKeyRef:keys/signing", work.resolve("stamps.ded").toString()));
    return CliProcess.startBy(
        List.of("env", "DEDALUS_SECRETS=" + work.resolve("secrets")),
        temporary,
        arguments.toArray(String[]::new));
  }

  private static void requireRefusal(String cause, CliProcess command) throws Exception {
    try (command) {
      assertTrue(command.status() != 0 && command.errors().contains(cause), command.toString());
    }
  }

  private static void requireSignsWithKey(Running running) throws Exception {
    Value signature =
        FunctionRegistry.INSTALLED
            .find("sign")
            .orElseThrow()
            .apply(List.of(Value.bytes(KEY), Value.of("hello")))
            .orElseThrow()
            .getFirst();
    String reply =
        running.postOnce(UUID.randomUUID().toString(), "stamp", "{\"text\": \"hello\"}").body();
    assertTrue(reply.contains(JsonValues.write(signature).toString()), reply);
  }

  private static void requireNoKeyIn(Path data, Path backup) throws IOException {
    StringBuilder stored = new StringBuilder();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        stored.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(backup))) {
      while (zip.getNextEntry() != null) {
        stored.append(new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
      }
    }
    String text = stored.toString();
    assertTrue(text.contains("hello") && text.contains("keys/signing"));
    assertFalse(text.contains(KEY));
    assertFalse(text.contains(HexFormat.of().formatHex(KEY.getBytes(StandardCharsets.UTF_8))));
  }
}
