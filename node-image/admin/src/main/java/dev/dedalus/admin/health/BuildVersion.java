package dev.dedalus.admin.health;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The version of this build, which the command, the operator and the node image share. */
public final class BuildVersion {
  /** The version in pom.xml, such as {@code 0.7.0}. */
  public static final Version CURRENT = read();

  private BuildVersion() {}

  private static Version read() {
    try (InputStream file =
        Objects.requireNonNull(BuildVersion.class.getResourceAsStream("version.txt"))) {
      return Version.parse(new String(file.readAllBytes(), StandardCharsets.UTF_8).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
