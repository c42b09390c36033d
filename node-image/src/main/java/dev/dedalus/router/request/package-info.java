/**
 * The path of a request through a router, independent of the client protocol.
 *
 * <p>A request enters through a {@link RequestSink}. If another router is the home of its session,
 * the {@link RequestForwarder} sends it there. At the home router, the {@link RequestTracker}
 * applies admission control, dispatches the request to nodes, and handles retries and timeouts. The
 * first matching reply goes to the request's {@link Requester}.
 *
 * <p>{@link Admission} makes one reservation for a request. The request then goes to a {@link
 * Destination}, and passes through the {@link RequestState}s.
 *
 * <p>An <em>instance</em> is a logical node of the component that receives a request. A
 * <em>tick</em> in this package is one interval of the {@link TimerWheel}. All of this code runs on
 * the router's event loop.
 */
@NullMarked
package dev.dedalus.router.request;

import org.jspecify.annotations.NullMarked;
