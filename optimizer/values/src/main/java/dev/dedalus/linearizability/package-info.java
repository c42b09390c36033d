/**
 * The search for a linearization of a history. {@code dedalus test} uses it with models that are
 * written in Dedalus, and the project's own tests use it with models in Java.
 */
@NullMarked
package dev.dedalus.linearizability;

import org.jspecify.annotations.NullMarked;
