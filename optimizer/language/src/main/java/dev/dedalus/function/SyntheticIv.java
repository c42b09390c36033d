package dev.dedalus.function;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encryption that always gives the same for the same, and notices changes: the SIV construction
 * (Rogaway and Shrimpton, 2006) of HMAC-SHA256 and AES-256 in counter mode.
 *
 * <pre>
 * m = HMAC(key, "authenticate")   e = HMAC(key, "encrypt")
 * iv = first 16 bytes of HMAC(m, plain)
 * sealed = iv || AES-256-CTR(e, iv, plain)
 * </pre>
 */
final class SyntheticIv {
  private static final int IV_BYTES = 16;
  private static final byte[] AUTHENTICATE = "authenticate".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] ENCRYPT = "encrypt".getBytes(StandardCharsets.US_ASCII);

  private final KeyedHash keys = new KeyedHash();
  private final KeyedHash authentication = new KeyedHash();
  private final Cipher cipher;
  private @Nullable SecretKeySpec encryption;

  /** Without a key; for one thread. */
  SyntheticIv() {
    try {
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not provide AES", e);
    }
  }

  /** Uses the key that an array begins with from now on; false if it has not 32 bytes. */
  boolean use(byte[] bytes, int size) {
    if (keys.uses(bytes, size)) {
      return true;
    }
    if (!keys.use(bytes, size)) {
      return false;
    }
    encryption = new SecretKeySpec(keys.of(ENCRYPT, 0, ENCRYPT.length), "AES");
    return authentication.use(keys.of(AUTHENTICATE, 0, AUTHENTICATE.length), KeyedHash.KEY_BYTES);
  }

  /** Sixteen bytes more than the plain ones, which are a part of an array. */
  Optional<byte[]> seal(byte[] bytes, int from, int end) {
    byte[] sealed = Arrays.copyOf(authentication.of(bytes, from, end), IV_BYTES + end - from);
    counterMode(new IvParameterSpec(sealed, 0, IV_BYTES), bytes, from, sealed, IV_BYTES);
    return Optional.of(sealed);
  }

  /** What was sealed; absent if the key is another one, or a single bit was changed. */
  Optional<byte[]> open(byte[] bytes, int from, int end) {
    if (end - from < IV_BYTES) {
      return Optional.empty();
    }
    byte[] plain = new byte[end - from - IV_BYTES];
    counterMode(new IvParameterSpec(bytes, from, IV_BYTES), bytes, from + IV_BYTES, plain, 0);
    byte[] iv = Arrays.copyOf(authentication.of(plain, 0, plain.length), IV_BYTES);
    return KeyedHash.isSame(iv, bytes, from, from + IV_BYTES)
        ? Optional.of(plain)
        : Optional.empty();
  }

  /** The same operation hides and shows; it fills an array from a place on. */
  private void counterMode(IvParameterSpec iv, byte[] in, int from, byte[] out, int at) {
    try {
      cipher.init(Cipher.ENCRYPT_MODE, encryption, iv);
      cipher.doFinal(in, from, out.length - at, out, at);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES rejected a 32-byte key", e);
    }
  }
}
