/** A key-value store on SOFAJRaft, for comparison with replicated services. */
@NullMarked
package dev.dedalus.peers;

import org.jspecify.annotations.NullMarked;
