package dev.dedalus.admin.s3;

import dev.dedalus.admin.backup.BackupDestination;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * Streams an object of unknown size as a multipart upload, with one part in memory. The object
 * appears only at the commit. The server verifies the checksum of each part.
 */
final class S3Upload extends OutputStream implements BackupDestination.Pending {
  private static final String CONTENT_TYPE = "application/zip";

  /** The size of each part but the last, and the number of parts. */
  record Limits(int partBytes, int partsMax) {
    /** S3 allows 10,000 parts, so an object has at most 156 GiB. */
    static final Limits DEFAULT = new Limits(16 << 20, 10_000);
  }

  private final S3Connection s3;
  private final S3Url url;
  private final Limits limits;
  private final byte[] part;
  private final List<CompletedPart> parts = new ArrayList<>();
  private Optional<String> unfinishedId = Optional.empty();
  private int filled;
  private long bytes;

  S3Upload(S3Connection s3, S3Url url, Limits limits) {
    this.s3 = s3;
    this.url = url;
    this.limits = limits;
    this.part = new byte[limits.partBytes()];
  }

  @Override
  public OutputStream out() {
    return this;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (filled == part.length) {
        uploadPart();
      }
      int count = Math.min(length - done, part.length - filled);
      System.arraycopy(from, offset + done, part, filled, count);
      filled += count;
      done += count;
    }
    bytes += length;
  }

  private void uploadPart() throws IOException {
    if (parts.size() == limits.partsMax()) {
      throw new IOException(
          "cannot write %s: the backup exceeds the limit of %,d bytes"
              .formatted(url, (long) limits.partBytes() * limits.partsMax()));
    }
    if (unfinishedId.isEmpty()) {
      unfinishedId = Optional.of(begin());
    }
    int number = parts.size() + 1;
    String tag =
        s3.call(
                "write",
                url,
                client ->
                    client.uploadPart(
                        request ->
                            request
                                .bucket(url.bucket())
                                .key(url.key())
                                .uploadId(unfinishedId.orElseThrow())
                                .partNumber(number)
                                .contentMD5(checksum()),
                        body()))
            .eTag();
    parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
    filled = 0;
  }

  private String begin() throws IOException {
    String id =
        s3.call(
                "write",
                url,
                client ->
                    client.createMultipartUpload(request ->
                        request.bucket(url.bucket()).key(url.key()).contentType(CONTENT_TYPE)))
            .uploadId();
    if (id == null) {
      throw notS3();
    }
    return id;
  }

  @Override
  public BackupDestination.Stored commit() throws IOException {
    String tag = unfinishedId.isEmpty() ? putAtOnce() : complete();
    // A web server that is not an object store may answer 200 to every request.
    if (tag == null) {
      throw notS3();
    }
    unfinishedId = Optional.empty();
    return new BackupDestination.Stored(url.toString(), bytes);
  }

  private IOException notS3() {
    return new IOException(
        "cannot write " + url + ": the server's response is not that of S3; check the endpoint");
  }

  private String putAtOnce() throws IOException {
    return s3.call(
            "write",
            url,
            client ->
                client.putObject(
                    request -> request.bucket(url.bucket()).key(url.key()).contentMD5(checksum()),
                    body()))
        .eTag();
  }

  private String complete() throws IOException {
    uploadPart();
    return s3.call(
            "write",
            url,
            client ->
                client.completeMultipartUpload(request ->
                    request
                        .bucket(url.bucket())
                        .key(url.key())
                        .uploadId(unfinishedId.orElseThrow())
                        .multipartUpload(upload -> upload.parts(parts))))
        .eTag();
  }

  /** Each attempt reads the buffer again, without a copy. */
  private RequestBody body() {
    int length = filled;
    return RequestBody.fromContentProvider(
        () -> new ByteArrayInputStream(part, 0, length), length, CONTENT_TYPE);
  }

  private String checksum() {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      md5.update(part, 0, filled);
      return Base64.getEncoder().encodeToString(md5.digest());
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Deletes the parts of an upload that was not committed. */
  @Override
  public void close() throws IOException {
    if (unfinishedId.isPresent()) {
      String id = unfinishedId.get();
      unfinishedId = Optional.empty();
      var _ =
          s3.call(
              "abort the upload of",
              url,
              client ->
                  client.abortMultipartUpload(
                      request -> request.bucket(url.bucket()).key(url.key()).uploadId(id)));
    }
  }
}
