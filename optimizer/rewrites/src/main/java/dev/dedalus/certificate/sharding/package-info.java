/**
 * The certificate checker's own proof that the keys of a replicated component are independent
 * (docs/internals/rewrites.md#the-proof-in-a-plan).
 *
 * <p>Start at {@link KeyLocality}. The package shares no code with {@code semantics.replicated},
 * which generates the program and proves the same for the checker and the rewrite.
 */
@NullMarked
package dev.dedalus.certificate.sharding;

import org.jspecify.annotations.NullMarked;
