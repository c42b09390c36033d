/**
 * Mutual TLS on the peer port (docs/internals/peer-protocol.md).
 *
 * <p>{@link PeerTls} holds the credentials of a process and reloads them. A {@link ConnectionGuard}
 * applies them to the connections of a network: it adds TLS to their pipelines, checks the names of
 * the peers, and closes connections that the credentials no longer allow.
 */
@NullMarked
package dev.dedalus.transport.tls;

import org.jspecify.annotations.NullMarked;
