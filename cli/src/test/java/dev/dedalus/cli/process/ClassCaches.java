package dev.dedalus.cli.process;

import dev.dedalus.cli.Main;
import dev.dedalus.training.TrainingMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Ahead-of-time class caches, which halve the CPU time that a command, node or router needs to
 * start. They are created from the jars of this build, and again when a jar has changed. If the JVM
 * cannot create them, the tests only take longer.
 *
 * @param classPath of commands; the JVM accepts a cache only for the jars it was created from
 * @param shared the cache that commands, nodes and routers all use in tests
 */
record ClassCaches(String classPath, Path shared) {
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
    return Files.exists(shared)
        ? List.of("-XX:AOTCache=" + shared, "-Ddedalus.local.classes=" + shared)
        : List.of();
  }

  private static ClassCaches make() {
    try {
      Files.createDirectories(FOLDER);
      List<String> jars = jars();
      ClassCaches caches =
          new ClassCaches(String.join(File.pathSeparator, jars), FOLDER.resolve("shared.aot"));
      // Surefire has this module's classes on the class path, and Failsafe has its jar.
      Path recorded = FOLDER.resolve("class-path.txt");
      boolean hasSameJars = Files.exists(recorded) && Files.readAllLines(recorded).equals(jars);
      if (!hasSameJars || !isNewer(caches.shared, jars)) {
        Files.deleteIfExists(caches.shared);
        Files.write(recorded, jars);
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

  /** With {@code --threads}, one JVM loads the planner, the client, the nodes and the routers. */
  private void train() throws IOException, InterruptedException {
    String sample = CliProcess.ROOT.resolve("crds/samples/quorum-write.yaml").toString();
    start(shared, Main.class, "bench", "--threads", "--requests", "100", sample).waitFor();
  }

  /** Creates the cache of nodes and routers, in the same way as {@code dist/make}. */
  Path createNodeCache() throws IOException, InterruptedException {
    Path node = FOLDER.resolve("node.aot");
    Process running =
        start(node, TrainingMain.class, Files.createTempDirectory(FOLDER, "data").toString());
    if (!TrainingMain.DONE.equals(running.inputReader().readLine())) {
      throw new IllegalStateException("the training failed: " + FOLDER.resolve("training.txt"));
    }
    running.destroy();
    running.waitFor();
    return node;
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
