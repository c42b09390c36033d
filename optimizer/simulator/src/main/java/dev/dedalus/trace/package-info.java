/**
 * Records one simulated run, and explains it (docs/write/testing.md#traces).
 *
 * <p>A {@link RunRecorder} listens to the simulator and produces a {@link RecordedRun}. {@link
 * ExplainedRun} adds the derivation of each row and message. {@link TraceText}, {@link TraceJson}
 * and {@link TraceHtml} print the result.
 */
@NullMarked
package dev.dedalus.trace;

import org.jspecify.annotations.NullMarked;
