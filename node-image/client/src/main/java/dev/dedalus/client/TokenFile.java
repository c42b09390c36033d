package dev.dedalus.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The source of {@link TokenSource#ofFile}, which a connection's thread reads by itself. */
record TokenFile(Path file) implements TokenSource {
  @Override
  public String token() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(2 * Authenticate.TOKEN_BYTES_MAX);
      return new String(bytes, StandardCharsets.US_ASCII).strip();
    } catch (FileSystemException e) {
      throw new IOException("the token file " + file + " is missing or not readable", e);
    }
  }
}
