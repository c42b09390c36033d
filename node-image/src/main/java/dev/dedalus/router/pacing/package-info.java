/**
 * Decides when an admitted request goes to the nodes. A {@link NodeWindow} protects their memory,
 * and a {@link FailureThrottle} their time. All of this code runs on the router's event loop.
 */
@NullMarked
package dev.dedalus.router.pacing;

import org.jspecify.annotations.NullMarked;
