package dev.dedalus.training;

import dev.dedalus.tls.FileContent;
import dev.dedalus.tls.TlsContexts;
import dev.dedalus.tls.TrustBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;

/**
 * A self-signed certificate for the training's router, in PEM files. The JDK has no API that issues
 * certificates, so its {@code keytool} does.
 */
record TrainingCertificate(Path certificate, Path key) {
  private static final String ALIAS = "router";

  /** The key store lasts only as long as the training. */
  private static final String PASSWORD = "training";

  /** Issues a certificate for {@code localhost}. */
  static TrainingCertificate issue(Path directory)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = directory.resolve("router.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-dname", "CN=" + ALIAS, "-ext", "san=dns:localhost", "-alias", ALIAS));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = keytool.inputReader().readAllAsString();
    if (keytool.waitFor() != 0) {
      throw new IOException("keytool failed: " + output);
    }
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    byte[] certificate = store.getCertificate(ALIAS).getEncoded();
    byte[] key = store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded();
    return new TrainingCertificate(
        Files.writeString(directory.resolve("tls.crt"), pem("CERTIFICATE", certificate)),
        Files.writeString(directory.resolve("tls.key"), pem("PRIVATE KEY", key)));
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content));
  }

  /** Returns a factory of sockets that trust this certificate. */
  SocketFactory sockets() throws IOException {
    TrustBundle trusted = TrustBundle.parse(FileContent.read(certificate), InstantSource.system());
    return TlsContexts.create(Optional.empty(), Optional.of(trusted)).getSocketFactory();
  }
}
