package dev.dedalus.function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarHashesTest {
  /** Stored in WALs and backups. */
  private static final String HASH = "4b3ccd52de9c3833";

  @TempDir private Path folder = Path.of("");

  @Test
  void anotherBuildOfTheSameFilesHasTheSameHash() throws IOException {
    assertEquals(List.of(HASH), JarHashes.of(jar(0, "a/A.class", "one", "b.txt", "two")));
    Path rebuilt =
        jar(
            1_800_000_000_000L,
            "META-INF/MANIFEST.MF",
            "Created-By: another",
            "META-INF/maven/shop/functions/pom.properties",
            "version=2",
            "b.txt",
            "two",
            "a/",
            "",
            "a/A.class",
            "one");
    assertEquals(List.of(HASH), JarHashes.of(rebuilt));

    Path classes = folder.resolve("classes");
    Files.writeString(Files.createDirectories(classes.resolve("a")).resolve("A.class"), "one");
    Files.writeString(classes.resolve("b.txt"), "two");
    assertEquals(List.of(HASH), JarHashes.of(classes));
  }

  @Test
  void aChangedResourceChangesTheHash() throws IOException {
    assertNotEquals(List.of(HASH), JarHashes.of(jar(0, "a/A.class", "one", "b.txt", "owt")));
  }

  @Test
  void replacedHashesFollowTheOwn() throws IOException {
    String list = "# 1111111111111111\n0123456789abcdef\r\nfedcba9876543210 version 1\n";
    assertEquals(
        List.of(HASH, "0123456789abcdef", "fedcba9876543210"),
        JarHashes.of(jar(0, "a/A.class", "one", "b.txt", "two", JarHashes.REPLACES, list)));
  }

  @Test
  void onlyCustomFunctionsHaveHashes() throws IOException {
    Path jar =
        FunctionJar.make(folder, new TreeMap<>(Map.of("A", "none return Optional.empty();")));
    try (URLClassLoader loader = FunctionJar.loader(jar)) {
      assertEquals(
          Map.of("none", JarHashes.of(jar)),
          FunctionRegistry.in(loader).jarHashes(List.of("self::try::none", "hash")));
    }
  }

  private Path jar(long timeMillis, String... namesAndContents) throws IOException {
    Path jar = Files.createTempFile(folder, "functions", ".jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (int i = 0; i < namesAndContents.length; i += 2) {
        ZipEntry entry = new ZipEntry(namesAndContents[i]);
        entry.setTime(timeMillis);
        out.putNextEntry(entry);
        out.write(namesAndContents[i + 1].getBytes(StandardCharsets.UTF_8));
      }
    }
    return jar;
  }
}
