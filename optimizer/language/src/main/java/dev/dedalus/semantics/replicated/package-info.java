/**
 * Turns a {@code service} into an ordinary program on {@code lib/raft}.
 *
 * <p>The checker calls these passes in order. {@link ServiceRestrictions} refuses the statements
 * that cannot be replicated. {@link OneNodeForm} gives the ordinary checks a program with the
 * author's rules, so that errors of names and types point at the source. {@link ServiceAnalysis}
 * finds the rules that each request causes. {@link LoweredService} describes them as handlers, from
 * which {@link Expansion} generates the program that runs.
 */
@NullMarked
package dev.dedalus.semantics.replicated;

import org.jspecify.annotations.NullMarked;
