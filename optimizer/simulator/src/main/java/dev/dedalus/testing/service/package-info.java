/**
 * The one-node meaning of a replicated service, and the tests that the compiler derives from it.
 *
 * <p>Start at {@link ServiceModel}, which executes one request. It evaluates the author's rules and
 * shares no translation with the expansion, because {@link ServiceHistory} compares the two. A
 * {@link GeneratedTest} supplies clients, and a {@link ServerTest} turns a test into a load for the
 * expansion.
 */
@NullMarked
package dev.dedalus.testing.service;

import org.jspecify.annotations.NullMarked;
