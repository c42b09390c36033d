package dev.dedalus.cli.process;

import dev.dedalus.cli.Main;
import dev.dedalus.node.NodeMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Caches of the classes that commands and nodes use while they start, as a distribution has them
 * ({@code dist/make}): Java's start is most of what tests with processes take. They are made of
 * jars once, and again when these have changed. Where Java makes none, tests take longer.
 *
 * @param classPath of commands; Java takes a cache for the same jars only
 */
record ClassCaches(String classPath, Path command, Path node) {
  private static final Path FOLDER = Path.of("target", "class-caches").toAbsolutePath();
  static final Path PLAN =
      CliProcess.ROOT.resolve(
          "optimizer/src/test/resources/dev/dedalus/plan/golden/voting-8-pods.json");
  private static final ClassCaches MADE = make();

  /** Those of this build. */
  static ClassCaches made() {
    return MADE;
  }

  /** What a command is started with. */
  List<String> options() {
    return Files.exists(command) && Files.exists(node)
        ? List.of("-XX:AOTCache=" + command, "-Ddedalus.local.classes=" + node)
        : List.of();
  }

  private static ClassCaches make() {
    try {
      Files.createDirectories(FOLDER);
      List<String> jars = jars();
      ClassCaches caches =
          new ClassCaches(
              String.join(File.pathSeparator, jars),
              FOLDER.resolve("command.aot"),
              FOLDER.resolve("node.aot"));
      if (!isNewer(caches.node, jars)) {
        caches.train();
      }
      return caches;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The class path without what is only for tests, its folders packed. */
  private static List<String> jars() throws IOException {
    List<String> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      if (path.endsWith("test-classes")) {
        continue;
      }
      jars.add(Files.isDirectory(path) ? packed(path).toString() : entry);
    }
    return jars;
  }

  private static Path packed(Path classes) throws IOException {
    Path jar = FOLDER.resolve(classes.getName(classes.getNameCount() - 3) + ".jar");
    try (var files = Files.walk(classes.toRealPath())) {
      if (!isNewer(jar, files.map(Path::toString).toList())) {
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "-cf", jar.toString(), "-C", classes.toString(), ".");
      }
    }
    return jar;
  }

  private static boolean isNewer(Path made, List<String> sources) throws IOException {
    if (!Files.exists(made)) {
      return false;
    }
    for (String source : sources) {
      Path path = Path.of(source);
      if (Files.exists(path)
          && Files.getLastModifiedTime(path).compareTo(Files.getLastModifiedTime(made)) > 0) {
        return false;
      }
    }
    return true;
  }

  private void train() throws IOException, InterruptedException {
    Path sample = CliProcess.ROOT.resolve("crds/samples/voting-small.yaml");
    start(command, Main.class, "run", "--for", "1s", sample.toString()).waitFor();
    Process running =
        start(
            node,
            NodeMain.class,
            "--plan",
            PLAN.toString(),
            "--node",
            "leader-0-0",
            "--addresses",
            "none",
            "--data",
            Files.createTempDirectory(FOLDER, "data").toString());
    String line = running.inputReader().readLine();
    if (line == null) {
      throw new IllegalStateException("no node starts: " + FOLDER.resolve("training.txt"));
    }
    running.destroy();
    running.waitFor();
  }

  private Process start(Path cache, Class<?> main, String... arguments) throws IOException {
    List<String> words = new ArrayList<>(CliProcess.java());
    words.addAll(List.of("-XX:AOTCacheOutput=" + cache, "-cp", classPath, main.getName()));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words)
        .redirectError(FOLDER.resolve("training.txt").toFile())
        .redirectOutput(
            main.equals(Main.class)
                ? ProcessBuilder.Redirect.DISCARD
                : ProcessBuilder.Redirect.PIPE)
        .start();
  }
}
