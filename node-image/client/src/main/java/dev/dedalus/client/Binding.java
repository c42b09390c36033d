package dev.dedalus.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The address and the credentials of a protocol, from a directory in the layout of Service Binding
 * (docs/operate/authentication.md#the-binding).
 *
 * @param uri the URL of the routers
 * @param security follows the changes of the token and of the CAs in the directory
 */
public record Binding(URI uri, ClientSecurity security) {
  /** The file with the URL. */
  public static final String URI_FILE = "uri";

  /** The file with the token. It is absent if the routers need none. */
  public static final String TOKEN_FILE = "token";

  /** The file with the routers' CAs. Without it, TLS uses the JDK's default CAs. */
  public static final String CA_FILE = "ca.crt";

  /**
   * Reads a binding.
   *
   * @throws IOException if the directory has no valid URL
   */
  public static Binding read(Path directory) throws IOException {
    URI uri = readUri(directory.resolve(URI_FILE));
    Path authorities = directory.resolve(CA_FILE);
    Path token = directory.resolve(TOKEN_FILE);
    ClientSecurity security = ClientSecurity.NONE;
    if (uri.getScheme().equals("https")) {
      security = Files.exists(authorities) ? ClientSecurity.tls(authorities) : ClientSecurity.tls();
    }
    return new Binding(uri, Files.exists(token) ? security.withTokenFile(token) : security);
  }

  private static URI readUri(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      throw new IOException(
          "cannot read " + file + "; the directory is no binding, or its protocol has stopped");
    }
    String expected = file + " must contain a URL such as https://HOST:8080";
    try {
      URI uri = new URI(Files.readString(file).strip());
      if (uri.getHost() == null
          || uri.getPort() < 0
          || !String.valueOf(uri.getScheme()).matches("https?")) {
        throw new IOException(expected);
      }
      return uri;
    } catch (URISyntaxException invalid) {
      throw new IOException(expected, invalid);
    }
  }

  /** Resolves the routers' address. */
  public InetSocketAddress address() {
    return new InetSocketAddress(uri.getHost(), uri.getPort());
  }

  /**
   * Connects to the routers, and blocks until the session is open.
   *
   * @throws RequestException if that fails
   */
  public DedalusClient connect() {
    return DedalusClient.connect(address(), ClientOptions.newSession(), security);
  }
}
