/**
 * The coordinator's side of the cutover of a live migration.
 *
 * <p>{@link CutoverAttempt} holds the old routers, fences the old nodes, copies the last changes,
 * commits, and lets the old routers forward their requests. It talks to the control port of each
 * process in the words of {@link ControlProtocol}. The processes' side is in {@code
 * dev.dedalus.cutover}. See docs/internals/migration.md.
 */
@NullMarked
package dev.dedalus.admin.cutover;

import org.jspecify.annotations.NullMarked;
