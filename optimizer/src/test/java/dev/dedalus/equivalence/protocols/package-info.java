/**
 * Plans random protocols, and compares the plans with the unsplit programs under repeated crashes.
 * Start at {@code RandomProtocolsTest}.
 */
@NullMarked
package dev.dedalus.equivalence.protocols;

import org.jspecify.annotations.NullMarked;
