package dev.dedalus.crds;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;

/** The log settings of nodes and routers. */
public record Logging(
    @JsonPropertyDescription("The lowest level that is logged: `Info`, `Warn` or `Error`.")
        @Default("Info")
        Level level,
    @JsonPropertyDescription(
            "With `Text`, log entries are plain text. With `Json`, each entry is a JSON object on one line.")
        @Default("Text")
        Format format) {

  /** The severity of a log entry. */
  public enum Level {
    Info,
    Warn,
    Error
  }

  /** The syntax of a log entry. */
  public enum Format {
    Text,
    Json
  }
}
