package dev.dedalus.function;

import dev.dedalus.value.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Identifies the code in a jar, or in a directory of the class path. The hash covers the name, size
 * and CRC-32 of each file, which a jar's index already has. It ignores times, order, compression
 * and the files that describe a build, so another build of the same classes has the same hash.
 *
 * <p>WALs and backups store these hashes, so their definition must not change.
 */
public final class JarHashes {
  /** The file in which a jar lists the hashes of the jars that it may replace. */
  public static final String REPLACES = "META-INF/dedalus/replaces";

  private static final int HASH_BYTES = 8;
  private static final int REPLACES_BYTES_MAX = 4_096;
  private static final Pattern HASH_LINE = Pattern.compile("(?m)^[0-9a-f]{16}\\b");

  private final SortedMap<String, String> files = new TreeMap<>();
  private String replaced = "";

  private JarHashes() {}

  /** Returns the jar or directory of a class, unless its loader has no such notion. */
  static Optional<Path> locate(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source == null
        || source.getLocation() == null
        || !source.getLocation().getProtocol().equals("file")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Path.of(source.getLocation().toURI())).filter(Files::exists);
    } catch (URISyntaxException notOnClassPath) {
      return Optional.empty();
    }
  }

  /** Returns the hash of a jar or directory, followed by the hashes that it replaces. */
  static List<String> of(Path place) throws IOException {
    JarHashes code = new JarHashes();
    if (Files.isDirectory(place)) {
      code.readDirectory(place);
    } else {
      code.readJar(place);
    }
    return Stream.concat(
            Stream.of(Sha256.hex(String.join("", code.files.values()), HASH_BYTES)),
            HASH_LINE.matcher(code.replaced).results().map(MatchResult::group))
        .toList();
  }

  private void readJar(Path jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().equals(REPLACES)) {
          readReplaced(zip.getInputStream(entry));
        } else if (!entry.isDirectory()) {
          add(entry.getName(), entry.getSize(), entry.getCrc());
        }
      }
    }
  }

  private void readDirectory(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = directory.relativize(file).toString();
        if (name.equals(REPLACES)) {
          readReplaced(Files.newInputStream(file));
        } else {
          byte[] content = Files.readAllBytes(file);
          CRC32 crc = new CRC32();
          crc.update(content);
          add(name, content.length, crc.getValue());
        }
      }
    }
  }

  private void readReplaced(InputStream file) throws IOException {
    try (file) {
      replaced = new String(file.readNBytes(REPLACES_BYTES_MAX), StandardCharsets.UTF_8);
    }
  }

  private void add(String name, long size, long crc) {
    if (!name.equals("META-INF/MANIFEST.MF") && !name.startsWith("META-INF/maven/")) {
      files.put(name, name + " " + size + " " + crc + "\n");
    }
  }
}
