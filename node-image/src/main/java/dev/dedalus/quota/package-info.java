/**
 * The storage quota (docs/operate/storage.md#storage-quota). Each node compares its memory and disk
 * usage with its limits and divides the headroom among the routers ({@link
 * dev.dedalus.quota.NodeQuota}). A router sends a request only if the credit of every node covers
 * it ({@link dev.dedalus.quota.RouterCredit}).
 */
@NullMarked
package dev.dedalus.quota;

import org.jspecify.annotations.NullMarked;
