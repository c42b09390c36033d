/**
 * The backup format, and the coordinator that takes a backup. The command line and the operator's
 * Jobs share this code.
 *
 * <p>{@link BackupCut} pauses and copies the nodes that are available. {@link FaultTolerance} and
 * {@link LogCoverage} decide whether the others may be omitted. {@link BackupWriter} streams the
 * copies to a {@link BackupDestination}, and {@link BackupArchive} reads them back. See
 * docs/operate/backups.md.
 */
@NullMarked
package dev.dedalus.admin.backup;

import org.jspecify.annotations.NullMarked;
