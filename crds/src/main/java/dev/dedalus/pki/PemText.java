package dev.dedalus.pki;

import dev.dedalus.pem.Pem;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * Writes the PEM entries of Secrets, and reads them with {@link Pem}. Invalid text causes an
 * IllegalArgumentException that does not quote it.
 */
public final class PemText {
  private PemText() {}

  /** Returns the certificates of a chain or a bundle, and none for an empty text. */
  public static List<X509Certificate> certificates(String text) {
    try {
      return text.isBlank() ? List.of() : Pem.certificates("its PEM text", text);
    } catch (IOException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Returns an unencrypted key in the PKCS#8, PKCS#1 or SEC1 format. */
  public static PrivateKey key(String text) {
    try {
      return Pem.privateKey("its key entry", text);
    } catch (IOException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  public static String of(List<X509Certificate> certificates) {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      try {
        text.append(block("CERTIFICATE", certificate.getEncoded()));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("a parsed certificate has an encoding", e);
      }
    }
    return text.toString();
  }

  public static String of(PrivateKey key) {
    return block("PRIVATE KEY", key.getEncoded());
  }

  private static String block(String type, byte[] bytes) {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, bytes));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }
}
