package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.dedalus.function.JarHashes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;

/** Builds a jar with the example function of docs/write/functions.md, or with a variant of it. */
final class FunctionJar {
  private FunctionJar() {}

  /** Returns the page's first code block in a language. */
  static String example(String language) throws IOException {
    String page = Files.readString(CliProcess.ROOT.resolve("docs/write/functions.md"));
    int start = page.indexOf("```" + language + "\n") + language.length() + 4;
    return page.substring(start, page.indexOf("```", start));
  }

  /**
   * Compiles the source of the class {@code shop.Half} into a jar in a directory.
   *
   * @param replaced the hashes of the jars that it may replace
   */
  static Path build(Path directory, String source, String... replaced) throws IOException {
    Path sources = Files.createDirectories(directory.resolve("shop"));
    Path file = Files.writeString(sources.resolve("Half.java"), source);
    List<String> arguments = List.of("-cp", System.getProperty("java.class.path"), file.toString());
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
    Path jar = directory.resolve("functions.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("shop/Half.class"));
      out.write(Files.readAllBytes(sources.resolve("Half.class")));
      out.closeEntry();
      out.putNextEntry(new JarEntry("META-INF/services/dev.dedalus.function.ProgramFunction"));
      out.write("shop.Half\n".getBytes(StandardCharsets.UTF_8));
      out.closeEntry();
      out.putNextEntry(new JarEntry(JarHashes.REPLACES));
      out.write(String.join("\n", replaced).getBytes(StandardCharsets.UTF_8));
      out.closeEntry();
    }
    return jar;
  }
}
