/**
 * Backups in S3-compatible object storage. {@link BackupStore} is the entry point.
 *
 * <p>Only this package uses the AWS SDK. The SDK is an optional dependency of this module, so it is
 * not part of the node image. See docs/operate/backups.md#object-storage.
 */
@NullMarked
package dev.dedalus.admin.s3;

import org.jspecify.annotations.NullMarked;
