/**
 * The process that takes or restores a backup in a Job. It runs from the operator's image, without
 * Quarkus. It reaches the nodes through port forwards of the API server, as a live migration does.
 * See docs/operate/backups.md#scheduled-backups.
 */
@NullMarked
package dev.dedalus.operator.job;

import org.jspecify.annotations.NullMarked;
