package dev.dedalus.cli.overload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.cli.Main;
import dev.dedalus.cli.Outcome;
import dev.dedalus.cli.local.ChildMain;
import dev.dedalus.process.ListenAddress;
import dev.dedalus.transport.address.AddressFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The build under test: this one, or that of the launcher in {@code overload.launcher}.
 *
 * @param checkout the root of its sources
 */
record Release(Path checkout, String classPath) {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  static Release selected() throws IOException {
    String launcher = System.getProperty("overload.launcher");
    if (launcher == null) {
      return new Release(Path.of(".."), System.getProperty("java.class.path"));
    }
    ProcessBuilder command = new ProcessBuilder(launcher).redirectErrorStream(true);
    command.environment().put("DEDALUS_JAVA_OPTIONS", "-XshowSettings:properties --dry-run");
    String settings = new String(command.start().getInputStream().readAllBytes(), UTF_8);
    String entries =
        settings.replaceFirst(
            "(?s).*java\\.class\\.path = (.*?)\\s+java\\.class\\.version.*", "$1");
    assertNotEquals(settings, entries, "the launcher printed no class path");
    return new Release(
        Path.of(launcher).toAbsolutePath().resolveSibling("."),
        entries.replaceAll("\\s*\n\\s*", ":"));
  }

  /** Runs {@code dedalus plan}, and writes the plan to a file. */
  void plan(List<String> arguments, Path plan) throws IOException {
    if (classPath.equals(System.getProperty("java.class.path"))) {
      Outcome planned =
          Outcome.of(Stream.concat(Stream.of("plan"), arguments.stream()).toArray(String[]::new));
      assertEquals(0, planned.status(), planned::toString);
      Files.writeString(plan, planned.out());
      return;
    }
    List<String> command =
        new ArrayList<>(List.of(JAVA, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", classPath, Main.class.getName(), "plan"));
    command.addAll(arguments);
    Process planner = new ProcessBuilder(command).redirectOutput(plan.toFile()).start();
    String errors = new String(planner.getErrorStream().readAllBytes(), UTF_8);
    assertEquals(0, planner.onExit().join().exitValue(), errors + Files.readString(plan));
  }

  /**
   * Returns the image's command, but with free ports on loopback. The process ends with this one.
   */
  List<String> java(String mainClass) throws IOException {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(Files.readAllLines(checkout.resolve("dist/images/node.args")));
    command.removeIf(line -> line.matches("|#.*|-cp .*|-Ddedalus\\.\\w+\\.port=.*"));
    for (ListenAddress address : ListenAddress.values()) {
      command.add(address.jvmOption(InetAddress.getLoopbackAddress()));
    }
    // As under dedalus run, a router waits for nodes that recover a large state.
    command.add("-D" + AddressFile.SECONDS_MAX + "=3600");
    command.addAll(List.of("-cp", classPath, ChildMain.class.getName(), mainClass));
    return command;
  }
}
