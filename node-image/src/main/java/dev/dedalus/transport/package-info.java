/**
 * The peer protocol, with which nodes and routers exchange messages over TCP
 * (docs/internals/peer-protocol.md).
 *
 * <p>Start reading at {@link PeerNetwork}. The messages to each peer are numbered and acknowledged.
 * After a broken connection the sender retransmits, and the receiver discards duplicates. Messages
 * in flight can be lost if a process restarts or the sender exceeds its buffer limit.
 *
 * <p>This package also implements the protocol by which the stateful parts of a logical node
 * restart as a group (docs/internals/recovery.md).
 */
@NullMarked
package dev.dedalus.transport;

import org.jspecify.annotations.NullMarked;
