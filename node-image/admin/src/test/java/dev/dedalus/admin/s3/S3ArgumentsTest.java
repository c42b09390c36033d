package dev.dedalus.admin.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs, settings and the names of backups. */
class S3ArgumentsTest {
  private static final Map<String, String> COMPLETE =
      Map.of(
          S3Settings.ENDPOINT,
          "https://store.invalid:9000",
          S3Settings.ACCESS_KEY_ID,
          "the-id\n",
          S3Settings.SECRET_ACCESS_KEY,
          "hunter2",
          "AWS_ENDPOINT_URL",
          "https://other.invalid",
          "AWS_ACCESS_KEY_ID",
          "other",
          "AWS_SECRET_ACCESS_KEY",
          "other");

  @ParameterizedTest
  @CsvSource({
    "s3://backups, '', true",
    "s3://backups/, '', true",
    "s3://backups/shop/kv/, shop/kv/, true",
    "s3://backups/a b%20?#+.backup, a b%20?#+.backup, false"
  })
  void aUrlNamesAnObjectOrADirectory(String text, String key, boolean isDirectory) {
    assertEquals(new S3Url("backups", key), S3Url.parse(text));
    assertEquals(isDirectory, S3Url.parse(text).isDirectory());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3://",
        "s3:///key",
        "s3://Backups/key",
        "s3://host:9000/backups",
        "s3://id:secret@backups/",
        "s3://backups//key",
        "s3://backups/a/../b",
        "s3://backups/./",
        "s3://backups/a\nb",
        "backups/key"
      })
  void anInvalidUrlIsRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> S3Url.parse(text));
  }

  @Test
  void aBucketOfGoogleCloudStorageMayHaveUnderscores() {
    assertEquals("shop_backups", S3Url.parse("s3://shop_backups/").bucket());
  }

  @Test
  void theLongestDirectoryHasRoomForABackup() {
    S3Url longest = new S3Url("backups", "d".repeat(899) + "/");
    assertFalse(
        longest
            .resolve(
                new BackupName(
                        Instant.EPOCH,
                        "b0123456789a",
                        Optional.of("0123456789ab"),
                        Optional.of(Lineage.of("any", Optional.of("b0123456789b"))))
                    .toString())
            .isDirectory());
    assertThrows(IllegalArgumentException.class, () -> new S3Url("backups", "d" + longest.key()));
    assertThrows(IllegalArgumentException.class, () -> new S3Url("backups", "k".repeat(1025)));
  }

  @Test
  void settingsDoNotPrintTheirCredentials() {
    S3Settings settings = S3Settings.of(COMPLETE);
    assertEquals("the-id", settings.identity().toString());
    assertEquals("https://store.invalid:9000", settings.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {S3Settings.ENDPOINT, S3Settings.ACCESS_KEY_ID, S3Settings.SECRET_ACCESS_KEY})
  void theEndpointAndTheCredentialsHaveNoFallback(String variable) {
    assertEquals("an S3 URL needs the environment variable " + variable, refusal(variable, " "));
  }

  @ParameterizedTest
  @CsvSource({
    "DEDALUS_S3_ENDPOINT, hunter2.invalid:9000",
    "DEDALUS_S3_ENDPOINT, https://id:hunter2@store.invalid",
    "DEDALUS_S3_ENDPOINT, https://store.invalid/?hunter2",
    "DEDALUS_S3_ENDPOINT, https://hunter2.invalid:65536",
    "DEDALUS_S3_ENDPOINT, https://hunter2 invalid",
    "DEDALUS_S3_PROXY, http://id:hunter2@proxy.invalid:3128",
    "DEDALUS_S3_PROXY, hunter2.invalid:3128",
    "DEDALUS_S3_ROLE_ARN, hunter2",
    "DEDALUS_S3_REGION, hunter2.invalid/",
    "DEDALUS_S3_ADDRESSING, hunter2",
    "DEDALUS_S3_ACCESS_KEY_ID, hunter2 x",
    "DEDALUS_S3_SESSION_TOKEN, hunter2 x"
  })
  void anInvalidSettingIsNamedButNotQuoted(String variable, String value) {
    String refusal = refusal(variable, value);
    assertTrue(refusal.startsWith(variable + " must "), refusal);
    assertFalse(refusal.contains("hunter2"), refusal);
  }

  private static String refusal(String variable, String value) {
    Map<String, String> environment = new HashMap<>(COMPLETE);
    environment.put(variable, value);
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> S3Settings.of(environment))
            .getMessage());
  }

  @Test
  void aNameHasTheTimeAndTheId() {
    BackupName name =
        new BackupName(
            Instant.parse("2026-03-04T05:06:07.089Z"),
            "b39a2c71d80e",
            Optional.empty(),
            Optional.empty());
    assertEquals("20260304T050607.089Z-b39a2c71d80e.backup", name.toString());
    assertEquals(Optional.of(name), BackupName.parse(name.toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kv.backup",
        "20261304T050607.089Z-b39a2c71d80e.backup",
        "20260231T050607.089Z-b39a2c71d80e.backup",
        "20260304T050607.089Z-b39a2c71d80e.backup.part"
      })
  void otherObjectsAreNotBackups(String name) {
    assertEquals(Optional.empty(), BackupName.parse(name));
  }
}
