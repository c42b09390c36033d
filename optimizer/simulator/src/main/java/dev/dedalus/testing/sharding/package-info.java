/**
 * Tests the claim of {@code sharded by}, that the keys of a program are independent.
 *
 * <p>Start at {@link KeyIndependence}. It sends generated requests to a simulation of one shard and
 * to a simulation of several, and compares the replies. It takes about a second, so it runs only
 * where a program is admitted.
 */
@NullMarked
package dev.dedalus.testing.sharding;

import org.jspecify.annotations.NullMarked;
