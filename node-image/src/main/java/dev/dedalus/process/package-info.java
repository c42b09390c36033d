/**
 * The conventions shared by node and router processes and the programs that start them: names,
 * announced ports, the memory budget and exit statuses.
 */
@NullMarked
package dev.dedalus.process;

import org.jspecify.annotations.NullMarked;
