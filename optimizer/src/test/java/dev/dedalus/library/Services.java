package dev.dedalus.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** Starts the replicated services among the test resources. */
final class Services {

  static final long HOUR_MILLIS = 3_600_000;

  private Services() {}

  /** Returns a service's text, with the name that {@link RaftCluster} expects. */
  static String text(String name) {
    try (InputStream file =
        Services.class.getResourceAsStream("/dev/dedalus/replicated/" + name + ".ded")) {
      return new String(file.readAllBytes(), UTF_8)
          .replaceFirst("(?m)^service \\w+", "service server");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a service on a library with {@link RaftVariant#SMALL_LIMITS}. */
  static RaftCluster start(String text, int f) {
    return start(text, f, 1);
  }

  static RaftCluster start(String text, int f, long seed) {
    return new RaftCluster(
        RaftVariant.placement(
            text, Map.of("f", f), RaftVariant.LASTING_REPLIES, RaftVariant.SMALL_LIMITS),
        seed);
  }
}
