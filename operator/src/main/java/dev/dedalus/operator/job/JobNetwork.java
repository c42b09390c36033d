package dev.dedalus.operator.job;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.admin.transfer.DataNetwork;
import dev.dedalus.admin.transfer.TlsNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A Job's access to direct transfers. A Job has no certificate of the protocol's CA. It makes a key
 * that never leaves its memory, and tells the nodes the fingerprint through its port-forwards.
 */
public final class JobNetwork {
  /** The environment variable with the pod's IP address, at which nodes fetch a backup. */
  public static final String ADDRESS_VARIABLE = "DEDALUS_POD_IP";

  /** Peers compare only the fingerprint, so the dates have no effect. */
  private static final Duration LIFETIME = Duration.ofDays(1);

  private JobNetwork() {}

  /**
   * Creates a network with a new key.
   *
   * @param bind where a restore offers its files
   * @param host the name or address of this pod
   */
  static DataNetwork create(InetSocketAddress bind, Optional<String> host) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair pair = generator.generateKeyPair();
      X509Certificate certificate = selfSigned(pair);
      char[] password = {};
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("job", pair.getPrivate(), password, new X509Certificate[] {certificate});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, password);
      return new TlsNetwork(keys.getKeyManagers()[0], certificate, bind, () -> host);
    } catch (GeneralSecurityException | OperatorCreationException unavailable) {
      throw new IOException(
          "cannot create a TLS key: " + Causes.describe(unavailable), unavailable);
    }
  }

  private static X509Certificate selfSigned(KeyPair pair)
      throws GeneralSecurityException, OperatorCreationException {
    X500Name name = new X500Name("CN=dedalus job");
    Instant now = Instant.now();
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.ONE,
                    Date.from(now),
                    Date.from(now.plus(LIFETIME)),
                    name,
                    pair.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
  }
}
