package dev.dedalus.transport.deployment;

import dev.dedalus.admin.health.DeploymentVariable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The identity of a deployment. It outlasts migrations, and is not part of a backup. */
public record DeploymentId(String text) {
  /** The name of the file that holds an identity as one line. */
  public static final String FILE = "deployment";

  public DeploymentId {
    if (!isValid(text)) {
      throw new IllegalArgumentException("not a deployment's identity: " + text);
    }
  }

  static boolean isValid(String text) {
    return DeploymentVariable.isValid(text);
  }

  /** Returns the identity of a new deployment. */
  public static DeploymentId random() {
    return new DeploymentId(UUID.randomUUID().toString());
  }

  /**
   * Reads a process's identity from the file beside its addresses, or else from its environment.
   */
  public static Optional<DeploymentId> of(Path addresses, Map<String, String> environment)
      throws IOException {
    Optional<DeploymentId> stored = read(addresses.resolveSibling(FILE));
    String variable = environment.get(DeploymentVariable.NAME);
    return stored.isPresent() || variable == null
        ? stored
        : Optional.of(parse(variable, DeploymentVariable.NAME));
  }

  /**
   * Reads a file, and returns empty if it does not exist.
   *
   * @throws IOException if the file is unreadable or holds no identity
   */
  public static Optional<DeploymentId> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String content;
    try (InputStream in = Files.newInputStream(file)) {
      content =
          new String(in.readNBytes(2 * DeploymentVariable.LENGTH_MAX), StandardCharsets.US_ASCII);
    } catch (IOException unreadable) {
      throw new IOException("cannot read " + file + ": " + unreadable, unreadable);
    }
    return Optional.of(parse(content, file.toString()));
  }

  private static DeploymentId parse(String content, String source) throws IOException {
    String line = content.replaceFirst("\\r?\\n\\z", "");
    if (!isValid(line)) {
      throw new IOException(
          "%s does not hold a deployment's identity. It must be one line of %s."
              .formatted(source, DeploymentVariable.FORM));
    }
    return new DeploymentId(line);
  }

  @Override
  public String toString() {
    return text;
  }
}
