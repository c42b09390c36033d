/**
 * The frames with which a router forwards requests to a router of the next plan
 * (docs/internals/peer-protocol.md#forwarding-to-the-next-plan).
 */
@NullMarked
package dev.dedalus.transport.forwarding;

import org.jspecify.annotations.NullMarked;
