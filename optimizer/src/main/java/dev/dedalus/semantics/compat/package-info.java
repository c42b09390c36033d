/**
 * The expansion of replicated components in library revision 4. Its output must never change,
 * because a running service would get another plan. Start at {@link Revision4Expansion}.
 */
@NullMarked
package dev.dedalus.semantics.compat;

import org.jspecify.annotations.NullMarked;
