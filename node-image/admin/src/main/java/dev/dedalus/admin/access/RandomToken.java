package dev.dedalus.admin.access;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates secrets that need no quoting in a header, a URL or a shell. */
public final class RandomToken {
  /** The number of characters of a token, which has 128 random bits. */
  public static final int LENGTH = 32;

  private RandomToken() {}

  /** Returns a new token. */
  public static String generate() {
    byte[] bytes = new byte[LENGTH / 2];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
