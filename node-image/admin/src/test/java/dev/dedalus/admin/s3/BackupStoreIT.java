package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.admin.backup.BackupDestination;
import dev.dedalus.admin.backup.BackupManifest;
import dev.dedalus.plan.ShardScheme;
import dev.dedalus.testcluster.S3Server;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads, listings and downloads against a real S3-compatible server. */
@Tag("slow-object-storage")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupStoreIT {
  private static final Lineage LINEAGE = Lineage.of("store", Optional.empty());

  /** The smallest part that S3 accepts. */
  private static final int PART = 5 << 20;

  private final S3Server server = S3Server.start();
  private final S3Settings settings = S3Settings.of(server.environment());
  private final BackupStore store =
      new BackupStore(settings, new S3Upload.Limits(PART, 3), new BackupStore.ListingLimits(2, 3));

  @TempDir private Path directory = Path.of("");

  BackupStoreIT() throws IOException {}

  @AfterAll
  void stop() {
    store.close();
    server.close();
  }

  private static S3Url url(String key) {
    return new S3Url(S3Server.BUCKET, key);
  }

  private static BackupManifest manifest(int second) {
    return new BackupManifest(
        "b%011x".formatted(99 - second),
        Instant.ofEpochSecond(second),
        "store",
        ShardScheme.UNSHARDED,
        new TreeMap<>(),
        new TreeMap<>(),
        Optional.empty());
  }

  private static byte[] content(int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(length).nextBytes(bytes);
    return bytes;
  }

  private static BackupDestination.Stored put(BackupStore to, S3Url url, int second, byte[] bytes)
      throws IOException {
    try (BackupDestination.Pending pending =
        to.destination(url, LINEAGE, Optional.empty()).open(manifest(second))) {
      pending.out().write(bytes[0]);
      pending.out().write(bytes, 1, bytes.length - 1);
      return pending.commit();
    }
  }

  private byte[] get(S3Url url) throws IOException {
    Path file = directory.resolve("download");
    store.download(url, file);
    return Files.readAllBytes(file);
  }

  private List<?> unfinishedUploads() throws IOException {
    try (S3Connection s3 = new S3Connection(settings)) {
      return s3.call(
              "list",
              url(""),
              client -> client.listMultipartUploads(request -> request.bucket(S3Server.BUCKET)))
          .uploads();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, PART, PART + 1, 3 * PART})
  void anObjectComesBackIntact(int length) throws IOException {
    S3Url url = url("sizes/ü +%20?" + length);
    assertEquals(
        new BackupDestination.Stored(url.toString(), length), put(store, url, 0, content(length)));
    assertArrayEquals(content(length), get(url));
  }

  @Test
  void anUploadThatIsNotCommittedLeavesTheEarlierObject() throws IOException {
    S3Url url = url("replaced");
    var _ = put(store, url, 0, content(10));
    try (BackupDestination.Pending pending =
        store.destination(url, LINEAGE, Optional.empty()).open(manifest(1))) {
      pending.out().write(content(PART + 1));
      assertEquals(1, unfinishedUploads().size());
    }
    assertEquals(List.of(), unfinishedUploads());
    assertArrayEquals(content(10), get(url));
  }

  @Test
  void anObjectBeyondTheLastPartIsRefused() throws IOException {
    IOException refused =
        assertThrows(IOException.class, () -> put(store, url("huge"), 0, content(3 * PART + 1)));
    assertTrue(String.valueOf(refused.getMessage()).contains("exceeds the limit"));
    assertThrows(FileNotFoundException.class, () -> get(url("huge")));
    assertEquals(List.of(), unfinishedUploads());
  }

  @Test
  void theLatestBackupIsFoundOnAnyPageUpToTheLimit() throws IOException {
    S3Url shop = url("shop/");
    assertThrows(FileNotFoundException.class, () -> store.latest(shop));
    for (int second : List.of(2, 3, 1)) {
      var _ = put(store, shop, second, content(second));
    }
    var _ = put(store, url("shop/notes.txt"), 0, content(9));
    var _ = put(store, url("shop/other/"), 8, content(9));
    var _ = put(store, url("shopping/"), 9, content(9));

    assertEquals(
        List.of(1L, 2L, 3L),
        store.list(shop).stream().map(name -> name.taken().getEpochSecond()).toList());
    assertArrayEquals(content(3), get(store.latest(shop)));

    var _ = put(store, shop, 4, content(4));
    var _ = put(store, shop, 5, content(5));
    IOException refused = assertThrows(IOException.class, () -> store.latest(shop));
    assertTrue(String.valueOf(refused.getMessage()).contains("has more than 6 objects"));
  }

  @Test
  void aBackupIsFoundByItsIdUntilItIsDeleted() throws IOException {
    S3Url directory = url("by-id/");
    var _ = put(store, directory, 1, content(1));
    var _ = put(store, directory, 2, content(2));
    BackupName first = store.list(directory).getFirst();
    assertArrayEquals(content(1), get(store.find(directory, first.id())));

    store.delete(directory, first);

    assertThrows(FileNotFoundException.class, () -> store.find(directory, first.id()));
    assertEquals(1, store.list(directory).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {S3Settings.ACCESS_KEY_ID, S3Settings.SECRET_ACCESS_KEY})
  void wrongCredentialsAreNamedAsTheCause(String variable) throws IOException {
    Map<String, String> environment = new HashMap<>(server.environment());
    environment.put(variable, "hunter2");
    try (BackupStore stranger = new BackupStore(S3Settings.of(environment))) {
      String message =
          String.valueOf(
              assertThrows(
                      IOException.class, () -> put(stranger, url("denied"), 0, content(100_000)))
                  .getMessage());
      assertTrue(message.startsWith("cannot write s3://backups/denied: http://127."), message);
      assertTrue(message.endsWith("; check the credentials and their permissions"), message);
      assertFalse(message.contains("hunter2"), message);
    }
    assertThrows(FileNotFoundException.class, () -> get(url("denied")));
  }
}
