/**
 * The wire encoding that the peer protocol and the binary client protocol share
 * (docs/internals/peer-protocol.md).
 *
 * <p>{@link FrameLayout} defines the frame header, {@link FrameDecoder} splits a byte stream into
 * frames, and {@link RowCodec} encodes the rows in them.
 */
@NullMarked
package dev.dedalus.frame;

import org.jspecify.annotations.NullMarked;
