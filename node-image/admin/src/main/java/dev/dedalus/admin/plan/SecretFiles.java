package dev.dedalus.admin.plan;

import dev.dedalus.plan.Plan;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.SecretParameter;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Loads the values of {@linkplain SecretParameter secret parameters}. A process must do so before
 * it runs rules on real data, which would otherwise use the public stand-ins.
 */
public final class SecretFiles {
  /** The variable that names the directory with the files {@code SECRET/KEY}. */
  public static final String VARIABLE = "DEDALUS_SECRETS";

  private static final String PAGE = " (docs/operate/secrets.md)";
  private static final Pattern HEX = Pattern.compile("(?:0x)?(\\p{XDigit}{64})\\s*");
  private static final int FILE_BYTES_MAX = 128;

  // WALs and backups store the fingerprints, so these must not change.
  private static final String DERIVATION = "PBKDF2WithHmacSHA256";
  private static final int ITERATIONS = 100_000;
  private static final int FINGERPRINT_BITS = 64;

  private SecretFiles() {}

  /**
   * Returns a plan whose rules have the values.
   *
   * @throws IOException if a value is missing or invalid; the message never quotes it
   */
  public static Plan load(Plan plan, Map<String, String> environment) throws IOException {
    return SecretParameter.of(plan.program()).isEmpty()
        ? plan
        : plan.withSecrets(load(plan.program(), environment));
  }

  /** Like {@link #load(Plan, Map)}, for a program without a plan. */
  public static CheckedProgram load(CheckedProgram program, Map<String, String> environment)
      throws IOException {
    Map<String, SecretParameter> secrets = SecretParameter.of(program);
    if (secrets.isEmpty()) {
      return program;
    }
    Map<String, Value> parameters = new TreeMap<>(program.parameters());
    for (Map.Entry<String, SecretParameter> secret : secrets.entrySet()) {
      parameters.put(
          secret.getKey(), load(secret.getKey(), secret.getValue(), environment).encode());
    }
    CheckedProgram loaded =
        Checker.checkLowered(program.source(), parameters)
            .program()
            .orElseThrow()
            .assumingRepeats(program.repeating());
    CheckedProgram stored = program.durable() ? loaded.logged() : loaded.ephemeral();
    return program.service().map(stored::expanding).orElse(stored);
  }

  private static SecretParameter load(
      String name, SecretParameter secret, Map<String, String> environment) throws IOException {
    String subject =
        "the parameter `%s` needs the key %s of the Secret %s"
            .formatted(name, secret.key(), secret.secret());
    String directory = environment.getOrDefault(VARIABLE, "");
    if (directory.isEmpty()) {
      throw new IOException(
          subject + ". Set " + VARIABLE + " to a directory with the file " + secret.path() + PAGE);
    }
    Path file = Path.of(directory, secret.secret(), secret.key());
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(subject + ", but " + file + " is missing or unreadable" + PAGE);
    }
    byte[] value;
    try (InputStream in = Files.newInputStream(file)) {
      value = decode(in.readNBytes(FILE_BYTES_MAX));
    }
    if (value.length != SecretParameter.VALUE_BYTES) {
      throw new IOException(
          subject + ", but " + file + " has neither 64 hexadecimal digits nor 32 bytes" + PAGE);
    }
    return secret.with(
        new SecretParameter.Loaded(BytesValue.wrap(value), fingerprint(secret, value)));
  }

  private static byte[] decode(byte[] content) {
    Matcher digits = HEX.matcher(new String(content, StandardCharsets.US_ASCII));
    return digits.matches() ? HexFormat.of().parseHex(digits.group(1)) : content;
  }

  /** A slow function, because the reader of a backup could test guesses of a weak value. */
  private static String fingerprint(SecretParameter secret, byte[] value) {
    PBEKeySpec input =
        new PBEKeySpec(
            HexFormat.of().formatHex(value).toCharArray(),
            ("dedalus " + secret.path()).getBytes(StandardCharsets.UTF_8),
            ITERATIONS,
            FINGERPRINT_BITS);
    try {
      return HexFormat.of()
          .formatHex(SecretKeyFactory.getInstance(DERIVATION).generateSecret(input).getEncoded());
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("this JVM does not provide " + DERIVATION, missing);
    }
  }
}
