package dev.dedalus.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.library.ProgramLibrary;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code dedalus test --explore} runs the router's own admission, so it fails if that has a bug.
 */
@Tag("slow-explore")
class RouterMutantsTest {
  private static final Path SOURCES =
      Path.of("../node-image/src/main/java/dev/dedalus/router/request");
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String TEST =
      """
      test workers { clients 3 send 2 of push("a", _, 0, 9), take("a", 500); }
      """;

  @TempDir private Path temporary = Path.of("");

  /** Searches a file, and returns the output. */
  public static final class Search implements Function<String, String> {
    @Override
    public String apply(String file) {
      Outcome outcome = Outcome.of("test", "--explore", "--runs", "64", file, "workers");
      return "status " + outcome.status() + "\n" + outcome.out();
    }
  }

  @Test
  void theRealRouterPasses() throws Exception {
    String output = search();
    assertTrue(output.startsWith("status 0"), output);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Admission | window(request.shard()).release(request.entry().part()); | ; | keeps a reservation
          Admission | memory.release(request.shard(), held.fieldBytes); | ; | keeps a reservation
          Admission | window(shard).isFull(entry.part()) | false | admits more requests
          RequestTracker | return refusal == null; | return true; | a request that it has refused
          """)
  void aMutantFails(String type, String before, String after, String reason) throws Exception {
    String source = Files.readString(SOURCES.resolve(type + ".java"));
    assertTrue(source.contains(before), before);
    Path mutant =
        Files.writeString(temporary.resolve(type + ".java"), source.replace(before, after));
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-cp",
                CLASS_PATH,
                "-d",
                temporary.toString(),
                mutant.toString()));
    String output = search();
    assertTrue(output.startsWith("status 1") && output.contains(reason), output);
  }

  /**
   * Runs the command in a class loader of its own, which prefers the classes in the temporary
   * folder.
   */
  @SuppressWarnings("unchecked") // Search has this type in every class loader
  private String search() throws Exception {
    Path program =
        Files.writeString(
            temporary.resolve("queue.ded"), ProgramLibrary.text("queue").orElseThrow() + TEST);
    List<URL> urls = new ArrayList<>(List.of(temporary.toUri().toURL()));
    for (String entry : List.of(CLASS_PATH.split(File.pathSeparator, -1))) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return ((Function<String, String>)
              loader.loadClass(Search.class.getName()).getConstructor().newInstance())
          .apply(program.toString());
    }
  }
}
