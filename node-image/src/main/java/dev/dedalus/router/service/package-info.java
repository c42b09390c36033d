/**
 * The features of a {@code service} in a router: waiting requests, reads from all shards, the
 * courier and dead letters. {@link ServiceSink} adds them in front of the request path, which does
 * not depend on them.
 */
@NullMarked
package dev.dedalus.router.service;

import org.jspecify.annotations.NullMarked;
