package dev.dedalus.certificates;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A certificate with its key.
 *
 * @param chain the certificate, followed by its intermediate CAs
 */
public record TestCertificate(List<X509Certificate> chain, PrivateKey key) {
  /** The certificate itself. */
  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** The chain in PEM format. */
  public String chainPem() {
    return pem(chain);
  }

  /** The key in PEM format and PKCS#8 encoding. */
  public String keyPem() {
    return pem(List.of(new PemObject("PRIVATE KEY", key.getEncoded())));
  }

  /** Writes tls.crt and tls.key, and returns the directory, which is created if necessary. */
  public Path writeTo(Path directory) throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("tls.crt"), chainPem());
    Files.writeString(directory.resolve("tls.key"), keyPem());
    return directory;
  }

  /** Returns certificates, keys or PEM objects in PEM format. */
  public static String pem(List<?> objects) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      for (Object object : objects) {
        writer.writeObject(object);
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text.toString();
  }
}
