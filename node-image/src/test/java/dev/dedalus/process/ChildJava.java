package dev.dedalus.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How tests start a Java process with their own class path. */
public final class ChildJava {
  private ChildJava() {}

  /** The command that runs a main class. */
  public static List<String> command(Class<?> main, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx128m",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Removes the timestamp from each entry of a child's log. */
  public static String withoutTimes(String log) {
    return log.replaceAll("(?m)^[0-9-]{10}T[0-9:.]{12}Z ", "");
  }
}
