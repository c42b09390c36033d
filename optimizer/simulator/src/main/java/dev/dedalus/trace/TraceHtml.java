package dev.dedalus.trace;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;

/**
 * Prints a run as a self-contained page with a space-time diagram. The page holds the {@linkplain
 * TraceJson JSON document} as data, and its script inserts the document's strings only as text.
 */
public final class TraceHtml {
  private TraceHtml() {}

  /** Returns the page. */
  public static String of(ExplainedRun run, TraceHeading heading) {
    String style = resource("trace.css");
    String script = resource("trace.js");
    // JSON has `<` only inside strings. Without it, no text can end the element or open a comment.
    String data = TraceJson.of(run, heading).replace("<", "\\u003c");
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src '%s'; script-src '%s'">
    <title>Trace</title>
    <style>%s</style>
    </head>
    <body>
    %s<script type="application/json" id="trace">%s</script>
    <script>%s</script>
    </body>
    </html>
    """
        .formatted(hash(style), hash(script), style, resource("body.html"), data, script);
  }

  private static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "sha256-" + Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Browsers hash the text after they have normalized its line ends. */
  private static String resource(String name) {
    try (InputStream file = Objects.requireNonNull(TraceHtml.class.getResourceAsStream(name))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
