package dev.dedalus.admin.s3;

import dev.dedalus.admin.backup.BackupDestination;
import dev.dedalus.admin.failure.Causes;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The backups in an object store. Uploads and downloads use a bounded amount of memory. */
public final class BackupStore implements Closeable {
  /** The number of entries in one response of a listing, and the number of responses. */
  record ListingLimits(int pageEntries, int pagesMax) {
    static final ListingLimits DEFAULT = new ListingLimits(1_000, 100);
  }

  private final S3Connection s3;
  private final S3Upload.Limits uploads;
  private final ListingLimits listings;

  /**
   * Prepares a client, without connecting yet.
   *
   * @throws IOException if the CA file is unreadable
   */
  public BackupStore(S3Settings settings) throws IOException {
    this(settings, S3Upload.Limits.DEFAULT, ListingLimits.DEFAULT);
  }

  BackupStore(S3Settings settings, S3Upload.Limits uploads, ListingLimits listings)
      throws IOException {
    this.s3 = new S3Connection(settings);
    this.uploads = uploads;
    this.listings = listings;
  }

  /**
   * Returns a destination that replaces an object, or adds a backup to a directory.
   *
   * @param owner the {@link BackupName#owner} of a scheduled backup
   */
  public BackupDestination destination(S3Url url, Lineage lineage, Optional<String> owner) {
    return manifest -> {
      BackupName name =
          new BackupName(manifest.taken(), manifest.id(), owner, Optional.of(lineage));
      return new S3Upload(s3, url.isDirectory() ? url.resolve(name.toString()) : url, uploads);
    };
  }

  /** Returns the backups in a directory, oldest first. Ignores other objects and subdirectories. */
  public List<BackupName> list(S3Url directory) throws IOException {
    List<BackupName> backups = new ArrayList<>();
    Optional<String> next = Optional.empty();
    for (int pages = 0; pages < listings.pagesMax(); pages++) {
      ListObjectsV2Response page = page(directory, next);
      for (S3Object object : page.contents()) {
        Optional.ofNullable(object.key())
            .filter(key -> key.startsWith(directory.key()))
            .flatMap(key -> BackupName.parse(key.substring(directory.key().length())))
            .ifPresent(backups::add);
      }
      if (!Boolean.TRUE.equals(page.isTruncated())) {
        backups.sort(BackupName.ORDER);
        return backups;
      }
      next = Optional.ofNullable(page.nextContinuationToken());
    }
    throw new IOException(
        "%s has more than %,d objects; use a directory that contains only backups"
            .formatted(directory, listings.pageEntries() * listings.pagesMax()));
  }

  private ListObjectsV2Response page(S3Url directory, Optional<String> token) throws IOException {
    return s3.call(
        "list",
        directory,
        client ->
            client.listObjectsV2(request ->
                request
                    .bucket(directory.bucket())
                    .prefix(directory.key())
                    .delimiter("/")
                    .maxKeys(listings.pageEntries())
                    .continuationToken(token.orElse(null))));
  }

  /**
   * Returns the URL itself if it names an object, or else the latest backup in that directory.
   *
   * @throws FileNotFoundException if the directory has no backup, or those of unrelated deployments
   */
  public S3Url latest(S3Url url) throws IOException {
    if (!url.isDirectory()) {
      return url;
    }
    List<BackupName> backups = list(url);
    if (backups.isEmpty()) {
      throw new FileNotFoundException("there is no backup in " + url);
    }
    Optional<String> unrelated = BackupHistory.unrelated(backups);
    if (unrelated.isPresent()) {
      throw new FileNotFoundException(
          ("%s has no latest backup, because it holds backups of unrelated deployments: %s."
                  + " Restore one of them by its name or ID (docs/operate/backups.md#the-latest-backup)")
              .formatted(url, unrelated.get()));
    }
    return url.resolve(backups.getLast().toString());
  }

  /**
   * Returns the URL itself if it names an object, or else the backup with an ID in that directory.
   *
   * @throws FileNotFoundException if the directory has no such backup
   */
  public S3Url find(S3Url url, String id) throws IOException {
    return !url.isDirectory()
        ? url
        : list(url).stream()
            .filter(name -> name.id().equals(id))
            .map(name -> url.resolve(name.toString()))
            .findFirst()
            .orElseThrow(
                () -> new FileNotFoundException("there is no backup " + id + " in " + url));
  }

  /** Deletes a backup from a directory. */
  public void delete(S3Url directory, BackupName name) throws IOException {
    S3Url object = directory.resolve(name.toString());
    var _ =
        s3.call(
            "delete",
            object,
            client ->
                client.deleteObject(request -> request.bucket(object.bucket()).key(object.key())));
  }

  /**
   * Writes an object into a file, which keeps its permissions.
   *
   * @throws FileNotFoundException if the object does not exist
   */
  public void download(S3Url object, Path file) throws IOException {
    ResponseInputStream<GetObjectResponse> in =
        s3.call(
            "read",
            object,
            client ->
                client.getObject(request -> request.bucket(object.bucket()).key(object.key())));
    try (in;
        OutputStream out = Files.newOutputStream(file)) {
      long received = transfer(in, out);
      Long size = in.response().contentLength();
      if (size != null && received != size) {
        throw new IOException(
            "the connection ended after %,d of %,d bytes".formatted(received, size));
      }
    } catch (IOException failed) {
      throw new IOException(
          "cannot download " + object + " to " + file + ": " + Causes.describe(failed), failed);
    }
  }

  /** Aborts the download after a failure, because closing the stream would read all of it. */
  private static long transfer(ResponseInputStream<?> in, OutputStream out) throws IOException {
    try {
      return in.transferTo(out);
    } catch (IOException failed) {
      in.abort();
      throw failed;
    }
  }

  @Override
  public void close() {
    s3.close();
  }
}
