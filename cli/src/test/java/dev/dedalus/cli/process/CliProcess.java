package dev.dedalus.cli.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.dedalus.cli.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command as a process of its own, in the repository's root, with a folder of its own for all
 * temporary files. Waits are generous: machines that run tests are busy.
 */
final class CliProcess implements AutoCloseable {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  /** A program that runs as two processes, for tests that do not depend on the protocol. */
  static final String ECHO = "cli/src/test/resources/dev/dedalus/cli/process/echo.ded";

  /** The parent of the default data directories, within the temporary directory. */
  static final String STATE = "state";

  private static final Duration WAIT_MAX = Duration.ofMinutes(8);

  private final List<String> arguments;
  private final Process process;
  private final Lines out;
  private final Lines errors;

  private CliProcess(List<String> arguments, Process process) {
    this.arguments = arguments;
    this.process = process;
    this.out = new Lines(process.inputReader());
    this.errors = new Lines(process.errorReader());
  }

  /** Starts a command whose routers need no token. */
  static CliProcess start(Path temporary, String... arguments) throws IOException {
    return startIn(ROOT, temporary, arguments);
  }

  /** Starts a command in a folder. */
  static CliProcess startIn(Path folder, Path temporary, String... arguments) throws IOException {
    return start(cachedJava(ClassCaches.made().classPath()), folder, temporary, arguments);
  }

  /** Starts a command in a folder, with the default access settings. */
  static CliProcess startClosed(Path folder, Path temporary, String... arguments)
      throws IOException {
    return start(cachedJava(ClassCaches.made().classPath()), folder, temporary, false, arguments);
  }

  /** Starts a command without creating or using {@link ClassCaches}. */
  static CliProcess startWithoutCaches(Path temporary, String... arguments) throws IOException {
    List<String> java = new ArrayList<>(java());
    java.addAll(List.of("-cp", System.getProperty("java.class.path")));
    return start(java, ROOT, temporary, arguments);
  }

  /** Starts a command by another one, which becomes it: its first words. */
  static CliProcess startBy(List<String> launcher, Path temporary, String... arguments)
      throws IOException {
    List<String> java = new ArrayList<>(launcher);
    java.addAll(cachedJava(ClassCaches.made().classPath()));
    return start(java, ROOT, temporary, arguments);
  }

  /** Starts a command with a jar on the class path. */
  static CliProcess startWith(Path jar, Path temporary, String... arguments) throws IOException {
    String classPath = ClassCaches.made().classPath() + ":" + jar;
    return start(cachedJava(classPath), ROOT, temporary, arguments);
  }

  /** Starts the launcher of another build, with its arguments. */
  static CliProcess startOtherBuild(Path temporary, List<String> command) throws IOException {
    List<String> anonymous = new ArrayList<>(List.of("env", "DEDALUS_ANONYMOUS=true"));
    anonymous.addAll(command);
    return startOtherBuildIn(ROOT, temporary, anonymous);
  }

  /** Starts the launcher of another build in a folder. */
  static CliProcess startOtherBuildIn(Path folder, Path temporary, List<String> command)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("XDG_RUNTIME_DIR", temporary.toString());
    builder.environment().put("XDG_STATE_HOME", temporary.resolve(STATE).toString());
    return new CliProcess(command, builder.start());
  }

  private static List<String> cachedJava(String classPath) {
    List<String> java = new ArrayList<>(java());
    java.addAll(ClassCaches.made().options());
    java.addAll(List.of("-cp", classPath));
    return java;
  }

  private static CliProcess start(
      List<String> java, Path folder, Path temporary, String... arguments) throws IOException {
    return start(java, folder, temporary, true, arguments);
  }

  private static CliProcess start(
      List<String> java, Path folder, Path temporary, boolean isAnonymous, String... arguments)
      throws IOException {
    List<String> command = new ArrayList<>(java);
    command.addAll(
        List.of(
            "-Ddedalus.local.tier=" + System.getProperty("dedalus.local.tier", "1"),
            "-Ddedalus.command=./dedalus",
            "-Djava.io.tmpdir=" + temporary,
            Main.class.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("XDG_RUNTIME_DIR", temporary.toString());
    builder.environment().put("XDG_STATE_HOME", temporary.resolve(STATE).toString());
    builder.environment().put("DEDALUS_ANONYMOUS", String.valueOf(isAnonymous));
    return new CliProcess(List.of(arguments), builder.start());
  }

  /** Java, as all commands are started. */
  static List<String> java() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow");
  }

  /** Runs a command to its end. */
  static CliProcess run(Path temporary, String... arguments) throws Exception {
    CliProcess command = start(temporary, arguments);
    var _ = command.status();
    return command;
  }

  /** Runs a command with a jar on the class path to its end. */
  static CliProcess runWith(Path jar, Path temporary, String... arguments) throws Exception {
    CliProcess command = startWith(jar, temporary, arguments);
    var _ = command.status();
    return command;
  }

  /** Waits for the end; the exit status. */
  int status() throws InterruptedException {
    return status(WAIT_MAX);
  }

  /** The same, for what may take long. */
  int status(Duration most) throws InterruptedException {
    if (!process.waitFor(most.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
      throw new AssertionError("no end in time: " + this);
    }
    out.join();
    errors.join();
    return process.exitValue();
  }

  /** Waits for a line of standard output that starts like this. */
  String awaitLine(String start) {
    await(() -> line(start) != null || !process.isAlive(), "a line " + start);
    String line = line(start);
    if (line == null) {
      throw new AssertionError("ended without a line " + start + ": " + this);
    }
    return line;
  }

  /** Waits for a text on standard error. */
  void awaitError(String text) {
    await(() -> errors.text().contains(text), text);
  }

  /** Waits for something. */
  void await(BooleanSupplier condition, String what) {
    long deadline = System.nanoTime() + WAIT_MAX.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("waited in vain for " + what + ": " + this);
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private @Nullable String line(String start) {
    return out.text().lines().filter(line -> line.startsWith(start)).findFirst().orElse(null);
  }

  /** Standard output so far. */
  String out() {
    return out.text();
  }

  /** Standard error so far. */
  String errors() {
    return errors.text();
  }

  /** Its process id. */
  long pid() {
    return process.pid();
  }

  /** The processes that it has started. */
  List<ProcessHandle> children() {
    return process.descendants().toList();
  }

  /**
   * Tells it to end. Not by an interrupt: where a script has started the tests in the background,
   * they and all that they start ignore it.
   */
  void stop() {
    // Unlike Process.destroy, the handle sends SIGTERM without closing the output streams.
    if (!process.toHandle().destroy()) {
      throw new AssertionError("could not send SIGTERM: " + this);
    }
  }

  /** Sends a signal to a process. */
  static void signal(String name, long pid) throws Exception {
    int status =
        new ProcessBuilder("kill", "-" + name, Long.toString(pid)).inheritIO().start().waitFor();
    if (status != 0) {
      throw new AssertionError("kill ended with " + status);
    }
  }

  /** The files that are left in the folder for temporary files. */
  static List<Path> files(Path temporary) throws IOException {
    try (Stream<Path> files = Files.list(temporary)) {
      return files.toList();
    }
  }

  @Override
  public String toString() {
    return "dedalus " + String.join(" ", arguments) + "\n" + out() + "\n" + errors();
  }

  @Override
  public void close() {
    List<ProcessHandle> left = children();
    process.destroyForcibly();
    left.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  /** A stream that is read as it comes. */
  private static final class Lines {
    private final List<String> read = new CopyOnWriteArrayList<>();
    private final Thread reader;

    Lines(BufferedReader lines) {
      reader = Thread.ofPlatform().daemon().start(() -> lines.lines().forEach(read::add));
    }

    String text() {
      return read.isEmpty() ? "" : String.join("\n", read) + "\n";
    }

    void join() throws InterruptedException {
      reader.join();
    }
  }

  /** Skips a test if a program is not installed, except in CI. */
  static void assumeInstalled(String program) {
    assumeTrue(
        "true".equals(System.getenv("CI"))
            || Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, program))),
        program + " is not installed");
  }
}
