/**
 * The Java functions that a program can declare by name, both built-in and user-defined
 * (docs/write/functions.md).
 *
 * <p>Start at {@link ProgramFunction}, which states the contract of a function. The checker and the
 * evaluator look functions up in a {@link FunctionRegistry}.
 */
@NullMarked
package dev.dedalus.function;

import org.jspecify.annotations.NullMarked;
