package dev.dedalus.transport;

/**
 * The frames and relations that a peer understands (docs/internals/peer-protocol.md). A process
 * closes a connection on anything that it does not know, so a sender must check the level before it
 * sends an extension.
 */
public enum ProtocolLevel {
  /** No handshake with the peer has completed yet. */
  UNKNOWN,
  /** The peer understands only the frames 1 to 6 and the relations of the first release. */
  BASE,
  /** The peer also understands the extensions. */
  EXTENDED
}
