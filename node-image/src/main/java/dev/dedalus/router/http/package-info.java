/**
 * The HTTP/1.1 API of a router (docs/reference/client-api.md).
 *
 * <p>{@link HttpConnection} handles pipelining and backpressure for one connection. {@link HttpApi}
 * validates each {@code POST /v1/requests/NAME} and submits it, and serves the OpenAPI description.
 * Errors are RFC 9457 problem documents.
 */
@NullMarked
package dev.dedalus.router.http;

import org.jspecify.annotations.NullMarked;
