/**
 * Finds rules with which one request can cause far more work than its size and the stored rows
 * suggest. The analysis only yields warnings, so it assumes little work wherever it is unsure.
 * Start at {@link WorkWarnings}.
 */
@NullMarked
package dev.dedalus.semantics.work;

import org.jspecify.annotations.NullMarked;
