package dev.dedalus.admin.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The secret that every connection must present at the peer, control and state transfer ports of a
 * local protocol. Every user of a host can connect to its loopback interface, but only the
 * protocol's owner can read the secret's file. Pods need no secret, because a pod has its own
 * loopback interface.
 */
public final class TransferSecret {
  /** The environment variable that names the secret's file to a node. */
  public static final String VARIABLE = "DEDALUS_TRANSFER_SECRET_FILE";

  private static final int BYTES = 32;

  private final String hex;

  private TransferSecret(String hex) {
    this.hex = hex;
  }

  /** Generates a secret. */
  public static TransferSecret random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return new TransferSecret(HexFormat.of().formatHex(bytes));
  }

  /**
   * Reads a secret.
   *
   * @throws IOException if the file is missing, unreadable or not a secret
   */
  public static TransferSecret read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("cannot find the state transfer secret " + file);
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    if (!text.matches("\\p{XDigit}{" + 2 * BYTES + "}")) {
      throw new IOException(
          "the state transfer secret "
              + file
              + " must contain "
              + 2 * BYTES
              + " hexadecimal digits");
    }
    return new TransferSecret(text);
  }

  /** Reads the secret that {@link #VARIABLE} names; empty only if the variable is not set. */
  public static Optional<TransferSecret> of(Map<String, String> environment) throws IOException {
    String file = environment.get(VARIABLE);
    return file == null ? Optional.empty() : Optional.of(read(Path.of(file)));
  }

  /** Writes the secret to a file, which other users must not be able to read. */
  public void write(Path file) throws IOException {
    Files.writeString(file, hex + "\n");
  }

  /** Returns endpoints that present this secret on every connection, under the same names. */
  public Map<String, Endpoint> presentTo(Map<String, Endpoint> endpoints) {
    Map<String, Endpoint> presenting = new TreeMap<>();
    endpoints.forEach((name, endpoint) ->
        presenting.put(name, millisMax -> present(endpoint.connect(millisMax))));
    return presenting;
  }

  private ByteStream present(ByteStream stream) throws IOException {
    try {
      stream.out().write(line());
      return stream;
    } catch (IOException gone) {
      stream.close();
      throw gone;
    }
  }

  /** Returns the first line of a connection, with its line feed. */
  public byte[] line() {
    return (TransferProtocol.SECRET + hex + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /** Compares a connection's first line in constant time. */
  public boolean matches(byte[] received) {
    return MessageDigest.isEqual(line(), received);
  }
}
