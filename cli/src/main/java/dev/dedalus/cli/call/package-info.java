/**
 * The options that {@code dedalus call} and {@code kubectl dedalus call} share, and their request.
 */
@NullMarked
package dev.dedalus.cli.call;

import org.jspecify.annotations.NullMarked;
