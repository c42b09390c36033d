/**
 * The memory budget of a router (docs/operate/memory.md#routers). {@link RouterMemory} divides the
 * heap, and {@link MemoryPools} counts its use. The buffers of client connections are on the heap,
 * because a pod has little other memory. All of this code runs on the router's event loop.
 */
@NullMarked
package dev.dedalus.router.memory;

import org.jspecify.annotations.NullMarked;
