/**
 * The router's side of the binary client protocol (docs/reference/client-api.md).
 *
 * <p>A {@link BinaryConnection} carries one session, decodes its request frames, and batches its
 * replies. {@link BinaryApi} opens sessions and submits the requests. The frame types are in {@code
 * dev.dedalus.client}.
 */
@NullMarked
package dev.dedalus.router.binary;

import org.jspecify.annotations.NullMarked;
