package dev.dedalus.crds.manifest;

import dev.dedalus.admin.s3.S3Settings;
import dev.dedalus.admin.s3.S3Url;
import dev.dedalus.crds.CronSchedule;
import dev.dedalus.crds.Durability;
import dev.dedalus.crds.ObjectStorage;
import dev.dedalus.crds.ProtocolSpec;
import dev.dedalus.crds.Restore;
import dev.dedalus.crds.ScheduledBackup;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Checks {@code spec.backup} and {@code spec.restore} beyond their schema. */
final class BackupCheck {
  private final Manifest manifest;
  private final List<ManifestProblem> problems = new ArrayList<>();

  private BackupCheck(Manifest manifest) {
    this.manifest = manifest;
  }

  static List<ManifestProblem> of(Manifest manifest) {
    BackupCheck check = new BackupCheck(manifest);
    ProtocolSpec spec = manifest.protocol().spec();
    if (spec.backup() != null) {
      check.backup(spec.backup(), spec.durability());
    }
    if (spec.restore() != null) {
      check.restore(spec.restore());
    }
    return check.problems;
  }

  private void backup(ScheduledBackup backup, Durability durability) {
    if (durability.mode() != Durability.Mode.Log) {
      add(
          "spec.backup",
          "requires durability mode Log: without a WAL, nodes have no state to back up",
          "remove spec.durability.mode, or set it to Log");
    }
    schedule(backup.schedule());
    if (CronSchedule.zone(backup.timeZone()).isEmpty()) {
      add(
          "spec.backup.timeZone",
          "is not a known time zone",
          "use a name from the IANA database, such as Europe/Berlin or Etc/UTC");
    }
    String path = "spec.backup.destination";
    if (storage(backup.destination(), path).filter(url -> !url.isDirectory()).isPresent()) {
      add(path + ".url", "must name a directory", "end the URL with a slash");
    }
  }

  private void schedule(String text) {
    String path = "spec.backup.schedule";
    try {
      if (!CronSchedule.parse(text).canFire()) {
        add(
            path,
            "matches no date and time, so no backup would ever start",
            "use a day that the month has; to take backups only by hand, set spec.backup.suspend");
      }
    } catch (IllegalArgumentException invalid) {
      add(path, "is not a schedule of a CronJob", String.valueOf(invalid.getMessage()));
    }
  }

  private void restore(Restore restore) {
    if (restore.source() != null) {
      var _ = storage(restore.source(), "spec.restore.source");
    } else if (restore.backup().equals(Restore.LATEST)) {
      add("spec.restore.backup", "can be latest only with a source", "add spec.restore.source");
    }
  }

  private Optional<S3Url> storage(ObjectStorage storage, String path) {
    address(storage.endpoint(), path + ".endpoint", S3Settings::endpoint);
    if (storage.proxy() != null) {
      address(storage.proxy(), path + ".proxy", S3Settings::proxy);
    }
    if (storage.webIdentity() != null) {
      address(
          storage.webIdentity().stsEndpoint(),
          path + ".webIdentity.stsEndpoint",
          S3Settings::endpoint);
    } else if (storage.secretName() == null) {
      add(path, "has no credentials", "add secretName or webIdentity");
    }
    try {
      return Optional.of(S3Url.parse(storage.url()));
    } catch (IllegalArgumentException invalid) {
      add(path + ".url", "is invalid", String.valueOf(invalid.getMessage()));
      return Optional.empty();
    }
  }

  private void address(String text, String path, BiFunction<String, String, URI> parser) {
    try {
      var _ = parser.apply(text, "it");
    } catch (IllegalArgumentException invalid) {
      add(path, "is invalid", String.valueOf(invalid.getMessage()));
    }
  }

  private void add(String path, String problem, String help) {
    problems.add(manifest.problem(ManifestCode.NOT_ALLOWED, path, path + " " + problem, help));
  }
}
