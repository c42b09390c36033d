/**
 * Certificates, access rules and the switch to TLS (docs/operate/tls.md).
 *
 * <p>{@link dev.dedalus.operator.tls.ProtocolTls} is the entry point. All progress is in one
 * Secret, the {@code TlsState}. Every other Secret is derived from it, so a reconcile may stop
 * after any write. {@code ModeSwitch} and {@code CaRotation} compute the next state from what the
 * pods report, and use no client and no clock.
 */
@NullMarked
package dev.dedalus.operator.tls;

import org.jspecify.annotations.NullMarked;
