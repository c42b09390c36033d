package dev.dedalus.admin.transfer;

import dev.dedalus.admin.failure.Causes;
import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * A {@link DataNetwork} over TLS 1.3 with pinned certificates. No CA is involved, because the
 * coordinator passes the fingerprints through the API server, which has authenticated both ends.
 *
 * @param keys presents the own certificate
 * @param bind the address to listen on
 * @param address looks up the name by which other pods reach this process
 */
public record TlsNetwork(
    KeyManager keys,
    X509Certificate certificate,
    InetSocketAddress bind,
    Supplier<Optional<String>> address)
    implements DataNetwork {

  @Override
  public String fingerprint() {
    try {
      return fingerprintOf(certificate);
    } catch (CertificateEncodingException impossible) {
      throw new IllegalStateException("a parsed certificate has an encoding", impossible);
    }
  }

  private static String fingerprintOf(X509Certificate certificate)
      throws CertificateEncodingException {
    return HexFormat.of().formatHex(Sha256.of(certificate.getEncoded()));
  }

  @Override
  public String host() throws IOException {
    return address.get().orElseThrow(() -> new IOException("its own address is unknown"));
  }

  @Override
  public void execute(Runnable task) {
    Thread.ofPlatform().daemon().name("data").start(task);
  }

  @Override
  public Listener listen(Predicate<String> isTrusted) throws IOException {
    SSLSocketFactory factory = factory(isTrusted);
    return SocketListener.bind(
        bind, plain -> secure(plain, (SSLSocket) factory.createSocket(plain, null, true)));
  }

  @Override
  public ByteStream connect(DataLink link, int millisMax) throws IOException {
    SSLSocketFactory factory = factory(link.fingerprint()::equals);
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(link.host(), link.port()), millisMax);
      plain.setSoTimeout(millisMax);
      SSLSocket socket = (SSLSocket) factory.createSocket(plain, link.host(), link.port(), true);
      ByteStream stream = secure(plain, socket);
      socket.startHandshake();
      return stream;
    } catch (IOException failed) {
      plain.close();
      throw failed;
    }
  }

  private static ByteStream secure(Socket plain, SSLSocket socket) throws IOException {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(new String[] {"TLSv1.3"});
    parameters.setNeedClientAuth(true);
    socket.setSSLParameters(parameters);
    plain.setTcpNoDelay(true);
    // Closing an SSLSocket waits for a blocked write. A file's size already reveals a truncation.
    return new SocketStream(socket, plain);
  }

  private SSLSocketFactory factory(Predicate<String> isTrusted) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {new Pins(isTrusted)}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException unavailable) {
      throw new IOException("cannot set up TLS: " + Causes.describe(unavailable), unavailable);
    }
  }

  private record Pins(Predicate<String> isTrusted) implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      if (!isTrusted.test(fingerprintOf(chain[0]))) {
        throw new CertificateException("the peer's certificate is not the one of this transfer");
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
