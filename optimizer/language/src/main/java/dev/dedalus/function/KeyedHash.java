package dev.dedalus.function;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HMAC-SHA256 (RFC 2104), the code that signs and that encryption begins with. For one thread. */
final class KeyedHash {
  /** How many bytes a key has. */
  static final int KEY_BYTES = 32;

  /** What one takes, as {@link ProgramFunction#cost} has it. */
  static final double COST = 5;

  private static final String NAME = "HmacSHA256";

  /** Finding one takes longer than what it does; so this one is copied, and never used itself. */
  private static final Mac CODE = find();

  private final Mac mac;
  private byte[] key = {};

  /** Without a key. */
  KeyedHash() {
    try {
      mac = (Mac) CODE.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("this JVM's " + NAME + " cannot be copied", e);
    }
  }

  private static Mac find() {
    try {
      return Mac.getInstance(NAME);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not provide " + NAME, e);
    }
  }

  /** 32 bytes; absent if the key has another length than {@link #KEY_BYTES}. */
  static Optional<byte[]> of(byte[] key, byte[] message) {
    KeyedHash hash = new KeyedHash();
    return hash.use(key, key.length)
        ? Optional.of(hash.of(message, 0, message.length))
        : Optional.empty();
  }

  /** The 32 bytes for a part of an array, with the key that is in use. */
  byte[] of(byte[] bytes, int from, int end) {
    mac.update(bytes, from, end - from);
    return mac.doFinal();
  }

  /** Uses the key that an array begins with from now on; false if its size is not that of a key. */
  boolean use(byte[] bytes, int size) {
    if (size != KEY_BYTES) {
      return false;
    }
    if (!uses(bytes, size)) {
      key = Arrays.copyOf(bytes, size);
      try {
        mac.init(new SecretKeySpec(key, NAME));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(NAME + " rejected the key", e);
      }
    }
    return true;
  }

  /** Whether an array begins with the key that is in use. */
  boolean uses(byte[] bytes, int size) {
    return size == KEY_BYTES && isSame(key, bytes, 0, size);
  }

  /**
   * Whether a part of an array is a secret; how long that takes does not tell where they differ.
   */
  static boolean isSame(byte[] secret, byte[] bytes, int from, int end) {
    return MessageDigest.isEqual(secret, Arrays.copyOfRange(bytes, from, end));
  }
}
