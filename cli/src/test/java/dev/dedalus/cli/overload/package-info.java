/**
 * Tests that no request takes a service down, with processes that have the memory of default pods.
 * {@link Deployment} runs the processes, and {@link Soak} sends generated bursts to them.
 */
@NullMarked
package dev.dedalus.cli.overload;

import org.jspecify.annotations.NullMarked;
