/**
 * The path of a request through a router, independent of the client protocol.
 *
 * <p>A request enters through a {@link RequestSink}. If another router is the home of its session,
 * the {@link RequestForwarder} sends it there. At the home router, the {@link RequestTracker}
 * applies admission control, dispatches the request to nodes, and handles retries and timeouts. The
 * first matching reply goes to the request's {@link Waiter}.
 *
 * <p>{@link NodeDelivery} takes a request to the nodes, unless the {@link Cutover} of a live
 * migration holds it or forwards it to the next plan.
 *
 * <p>An <em>instance</em> is a logical node of the component that receives a request. A
 * <em>tick</em> in this package is one interval of the {@link TimerWheel}. All of this code runs on
 * the router's event loop.
 */
@NullMarked
package dev.dedalus.router.request;

import org.jspecify.annotations.NullMarked;
