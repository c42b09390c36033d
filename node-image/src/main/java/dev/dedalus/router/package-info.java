/**
 * The router process, which accepts client requests, sends each request to the right nodes, and
 * returns the first reply.
 *
 * <p>{@link RouterMain} is the entry point, and {@code RouterProcess} connects the {@link
 * RouterCore} to sockets and a clock. {@code ClientServer} accepts connections and gives them to
 * the {@code http} or {@code binary} package. Both submit requests to the {@code request} package,
 * which sends them through {@code PeerLinks}. Replies return through {@code InboundDecoder}.
 *
 * <p>A router has no durable state and handles all requests on one thread. See
 * docs/concepts/architecture.md and docs/reference/client-api.md.
 */
@NullMarked
package dev.dedalus.router;

import org.jspecify.annotations.NullMarked;
