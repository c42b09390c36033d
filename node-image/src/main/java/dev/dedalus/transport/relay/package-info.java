/**
 * Connections through a third process, for two processes whose direct link has failed
 * (docs/internals/peer-protocol.md#relays). A {@link dev.dedalus.transport.relay.Detour} decides
 * when a link needs one, and {@link dev.dedalus.transport.relay.Tunnels} sets it up.
 */
@NullMarked
package dev.dedalus.transport.relay;

import org.jspecify.annotations.NullMarked;
