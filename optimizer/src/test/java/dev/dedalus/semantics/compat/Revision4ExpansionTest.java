package dev.dedalus.semantics.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.function.ProgramFunction;
import dev.dedalus.library.LibraryRevision;
import dev.dedalus.plan.ProgramText;
import dev.dedalus.plan.Programs;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.value.Sha256;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hashes are those of the texts that commit aa1b089 writes into plans. */
public class Revision4ExpansionTest {

  @ParameterizedTest
  @CsvSource({
    "bank, 28f69ec7ac1069e3",
    "cache, e8c992f4f04942fe",
    "clock, 0a3cfecb63c42d74",
    "rows, 0b6799b21e57c16f",
    "scores, d799158ce7261b2f",
    "shelf, ce1b5edadb0efea6"
  })
  void anAuthorsServiceExpandsAsReleased(String name, String hash) throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/dev/dedalus/replicated", name + ".ded"));
    assertEquals(hash, hash(text));
    assertNotEquals(hash, Sha256.hex(ProgramText.of(checked(text, LibraryRevision.LATEST)), 8));
  }

  /** Functions are installed once for each class loader, so this test needs its own. */
  @Test
  @Tag("tier-2")
  void aCustomFunctionInAReadExpandsAsReleased(@TempDir Path installed) throws Exception {
    String text =
        """
        program halves;
        function half(x: int) -> (h: int) pure;
        request put(id: int, key: int, x: int) sharded by key -> value;
        request get(id: int, key: int) sharded by key -> value;
        reply value(id: int, x: int);
        component server replicated survives 1 {
          table data(key: int, x: int) key (key) sharded by key;
          data(k, half(x))     :+ put(_, _, k, x).
          value@c(id, x)       :~ put(c, id, _, x).
          value@c(id, half(h)) :~ get(c, id, k), half(x, h), h > 0, data(k, x).
        }
        """;
    Path services = Files.createDirectories(installed.resolve("META-INF/services"));
    Files.writeString(services.resolve(ProgramFunction.class.getName()), Half.class.getName());
    List<URL> path = new ArrayList<>(List.of(installed.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (var loader =
        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertEquals(
          "15c82b808be622b5",
          loader
              .loadClass(getClass().getName())
              .getMethod("hash", String.class)
              .invoke(null, text));
    }
  }

  /** Returns the hash of a service's expansion in revision 4. */
  public static String hash(String text) {
    return Sha256.hex(ProgramText.of(checked(text, new LibraryRevision(4))), 8);
  }

  private static CheckedProgram checked(String text, LibraryRevision revision) {
    CheckResult result = Programs.checkOnce(text, Map.of(), revision);
    return result.program().orElseThrow(() -> new AssertionError(result.diagnostics()));
  }

  /** A custom function. */
  public static final class Half implements ProgramFunction {
    @Override
    public String name() {
      return "half";
    }

    @Override
    public List<Optional<Type>> arguments() {
      return List.of(Optional.of(Type.Basic.INT));
    }

    @Override
    public List<Type> results() {
      return List.of(Type.Basic.INT);
    }

    @Override
    public Optional<List<Value>> apply(List<Value> arguments) {
      return Optional.of(List.of(Value.of(((Value.IntValue) arguments.getFirst()).value() / 2)));
    }
  }
}
