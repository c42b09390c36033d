/**
 * The checker, which turns a parsed program ({@code syntax}) into a checked program ({@code
 * semantics}) or into diagnostics. {@link Checker} is the entry point and lists the passes.
 */
@NullMarked
package dev.dedalus.semantics.check;

import org.jspecify.annotations.NullMarked;
