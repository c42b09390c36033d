/**
 * The kinds of edit, and the analyses that rule out harmful ones. Start at {@link CandidateEdits}.
 */
@NullMarked
package dev.dedalus.advice.edit;

import org.jspecify.annotations.NullMarked;
