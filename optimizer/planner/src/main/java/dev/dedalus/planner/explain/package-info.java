/**
 * Explanations of a plan for users: the dataflow before and after, the load of each part, and the
 * rewrites that were applied or refused.
 *
 * <p>Start at {@link ExplainedPlan}. {@link ExplanationText} renders it as text, and the package
 * {@code drawing} renders it as SVG and HTML.
 */
@NullMarked
package dev.dedalus.planner.explain;

import org.jspecify.annotations.NullMarked;
