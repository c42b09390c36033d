package dev.dedalus.admin.watch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The single HTML file that shows status snapshots in a browser; it fetches {@code picture.json}
 * from the same directory.
 *
 * @param policy what the browser lets it do: run this script, and ask who has served it
 */
public record StatusPage(String html, String policy) {
  /** The page as it is shipped. */
  public static StatusPage load() {
    return load(StatusPage.class);
  }

  /** Loads the {@code page.html} of another package, which has one script and one style sheet. */
  public static StatusPage load(Class<?> owner) {
    try (InputStream file = Objects.requireNonNull(owner.getResourceAsStream("page.html"))) {
      String html = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      return new StatusPage(
          html,
          "default-src 'none'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'"
              + "; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"
              + "; script-src "
              + hash(html, "script")
              + "; style-src "
              + hash(html, "style"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** By this hash the browser knows the only element of a name. */
  private static String hash(String html, String element) {
    String start = "<" + element + ">";
    String text =
        html.substring(html.indexOf(start) + start.length(), html.indexOf("</" + element + ">"));
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /** What every answer says beside its type. */
  public Map<String, String> headers() {
    Map<String, String> headers = new TreeMap<>();
    headers.put("Content-Security-Policy", policy);
    headers.put("Cache-Control", "no-store");
    headers.put("Cross-Origin-Resource-Policy", "same-origin");
    headers.put("Referrer-Policy", "no-referrer");
    headers.put("X-Content-Type-Options", "nosniff");
    return headers;
  }
}
