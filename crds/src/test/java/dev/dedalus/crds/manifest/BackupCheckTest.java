package dev.dedalus.crds.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of {@code spec.backup} and {@code spec.restore}. */
class BackupCheckTest {
  private static final String VALID =
      """
      apiVersion: dedalus.dev/v1alpha1
      kind: DedalusProtocol
      metadata: {name: store}
      spec:
        program: {library: kv}
        durability: {mode: Log}
        backup:
          schedule: "0 3 * * *"
          timeZone: Europe/Berlin
          destination: {url: "s3://backups/new/", endpoint: "https://a.invalid", secretName: s3}
          retention: {count: 7}
        restore:
          backup: latest
          source: {url: "s3://backups/old", endpoint: "https://b.invalid", proxy: "http://c.invalid:3128",\
            webIdentity: {roleArn: a, stsEndpoint: "https://d.invalid"}}
      """;

  @Test
  void bothFieldsAreAccepted() {
    assertEquals(List.of(), ManifestReader.read("store.yaml", VALID).problems());
  }

  @ParameterizedTest
  @CsvSource({
    "new/, new, spec.backup.destination.url",
    "s3://backups/old, s3://B/old, spec.restore.source.url",
    "a.invalid, user@a.invalid, spec.backup.destination.endpoint",
    "0 3 * * *, daily, spec.backup.schedule",
    "0 3 * * *, 0 3 * * 7, spec.backup.schedule",
    "0 3 * * *, 0 3 31 2 *, spec.backup.schedule",
    "0 3 * * *, @fortnightly, spec.backup.schedule",
    "Europe/Berlin, Europe/Berln, spec.backup.timeZone",
    "c.invalid:3128, c.invalid, spec.restore.source.proxy",
    "d.invalid, user@d.invalid, spec.restore.source.webIdentity.stsEndpoint",
    "secretName: s3, region: eu, spec.backup.destination",
    "count: 7, count: 0, spec.backup.retention.count",
    "mode: Log, mode: Ephemeral, spec.backup",
    "source:, #, spec.restore.backup"
  })
  void aMistakeIsReportedAtItsField(String right, String wrong, String path) {
    assertEquals(
        List.of(path),
        ManifestReader.read("store.yaml", VALID.replace(right, wrong)).problems().stream()
            .map(ManifestProblem::path)
            .toList());
  }
}
