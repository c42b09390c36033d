/**
 * Renders an explained plan from {@code planner.explain} as an SVG dataflow diagram ({@link
 * ExplanationSvg}) or as a self-contained HTML page ({@link ExplanationPage}). The other classes
 * lay out the diagram and build the sections of the page.
 */
@NullMarked
package dev.dedalus.drawing;

import org.jspecify.annotations.NullMarked;
