/**
 * The certificate checker's conditions for gates (docs/internals/gates.md). Start at {@link
 * GateCheck}.
 */
@NullMarked
package dev.dedalus.certificate.gates;

import org.jspecify.annotations.NullMarked;
