package dev.dedalus.health;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.dedalus.admin.health.LogVariables;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes a process's log to a stream in UTF-8, as text or as one JSON object per line. */
public final class StreamLog implements Log {
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private enum Level {
    INFO,
    WARN,
    ERROR
  }

  private enum Format {
    TEXT,
    JSON
  }

  private final String process;
  private final Level threshold;
  private final Format format;
  private final PrintStream stream;
  private final InstantSource clock;

  /**
   * Creates a log with the level and the format of {@link LogVariables}.
   *
   * @param process the name of the node or router
   * @throws IllegalArgumentException if a variable has an unknown value
   */
  public StreamLog(
      String process, Map<String, String> environment, PrintStream stream, InstantSource clock) {
    this.process = process;
    this.threshold = choice(environment, LogVariables.LEVEL, Level.values());
    this.format = choice(environment, LogVariables.FORMAT, Format.values());
    this.stream = stream;
    this.clock = clock;
  }

  /** Returns the log of this process, on standard error. */
  public static Log ofProcess(String process) {
    return new StreamLog(process, System.getenv(), System.err, InstantSource.system());
  }

  /** The first constant is the default. */
  private static <T extends Enum<T>> T choice(
      Map<String, String> environment, String variable, T[] constants) {
    String value = environment.getOrDefault(variable, "");
    List<String> words = Arrays.stream(constants).map(StreamLog::word).toList();
    int index = value.isEmpty() ? 0 : words.indexOf(value.toLowerCase(Locale.ROOT));
    if (index < 0) {
      throw new IllegalArgumentException(
          "%s is \"%s\", but must be one of %s"
              .formatted(variable, value, String.join(", ", words)));
    }
    return constants[index];
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public void info(String message) {
    write(Level.INFO, message);
  }

  @Override
  public void warn(String message) {
    write(Level.WARN, message);
  }

  @Override
  public void error(String message) {
    write(Level.ERROR, message);
  }

  private void write(Level level, String message) {
    if (level.compareTo(threshold) < 0) {
      return;
    }
    String time = TIME.format(clock.instant());
    String line =
        switch (format) {
          // Indented, so that a line of the message cannot pass for another entry.
          case TEXT ->
              "%s %s %s: %s\n".formatted(time, level, process, message.replace("\n", "\n  "));
          case JSON ->
              JsonNodeFactory.instance
                      .objectNode()
                      .put("time", time)
                      .put("level", word(level))
                      .put("process", process)
                      .put("message", message)
                  + "\n";
        };
    stream.writeBytes(line.getBytes(StandardCharsets.UTF_8));
    stream.flush();
  }
}
