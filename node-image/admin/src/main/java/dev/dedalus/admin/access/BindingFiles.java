package dev.dedalus.admin.access;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files of a binding (docs/operate/authentication.md#the-binding). They are a directory on one
 * host, and a Secret on Kubernetes.
 */
public final class BindingFiles {
  /** The file with the token. */
  public static final String TOKEN = "token";

  /** The file with the token as an HTTP header, for {@code curl -H @FILE}. */
  public static final String HEADER = "header";

  private BindingFiles() {}

  /**
   * Returns the contents by file name.
   *
   * @param authorities the routers' CAs in PEM format
   */
  public static Map<String, String> of(
      URI routers, Optional<String> token, Optional<String> authorities) {
    Map<String, String> files = new TreeMap<>();
    files.put("type", "dedalus");
    files.put("uri", routers.toString());
    files.put("host", routers.getHost());
    files.put("port", String.valueOf(routers.getPort()));
    files.put(HEADER, token.map("Authorization: Bearer "::concat).orElse(""));
    token.ifPresent(text -> files.put(TOKEN, text));
    authorities.ifPresent(text -> files.put("ca.crt", text));
    return files;
  }
}
