/** Finds the network addresses of processes. */
@NullMarked
package dev.dedalus.transport.address;

import org.jspecify.annotations.NullMarked;
