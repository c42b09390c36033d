/**
 * Scheduled backups and restores from object storage: writes their CronJob and Jobs, and turns the
 * results into the status and events. The Jobs run {@code dev.dedalus.operator.job}. See
 * docs/operate/backups.md#scheduled-backups.
 */
@NullMarked
package dev.dedalus.operator.backup;

import org.jspecify.annotations.NullMarked;
