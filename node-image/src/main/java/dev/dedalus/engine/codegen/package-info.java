/**
 * Generates bytecode for the joins of a node.
 *
 * <p>{@link dev.dedalus.engine.codegen.RuleGenerator} turns the join orders from {@code plan} into
 * one hidden class, whose constants are the node's tables from {@code storage} and its sinks from
 * {@code operators}. The shards of a process share one class, which holds them in fields. The class
 * is loaded into this package, so it can use only public members of the others. {@code
 * RuntimeMember} lists and checks every such member.
 *
 * <p>The package {@code io} reuses {@link dev.dedalus.engine.codegen.HiddenClasses} for its row
 * codecs.
 */
@NullMarked
package dev.dedalus.engine.codegen;

import org.jspecify.annotations.NullMarked;
