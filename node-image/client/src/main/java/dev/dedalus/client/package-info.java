/**
 * The Java client library, which talks to a router over the binary protocol.
 *
 * <p>Applications use {@link DedalusClient}:
 *
 * <pre>{@code
 * try (DedalusClient client = DedalusClient.connect(address, ClientOptions.newSession())) {
 *   Reply reply = client.send("get", Value.of("color")).join();
 * }
 * }</pre>
 *
 * <p>The client neither reconnects nor retries. {@link Link} is the lower-level connection, and the
 * frame classes are shared with the router. See docs/reference/client-api.md and
 * docs/reference/client-api.md.
 */
@NullMarked
package dev.dedalus.client;

import org.jspecify.annotations.NullMarked;
