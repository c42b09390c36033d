/** The clock of a node, and the deadlines of its timers. */
@NullMarked
package dev.dedalus.timer;

import org.jspecify.annotations.NullMarked;
