/**
 * TLS, authentication and authorization on a router's client port (docs/operate/authentication.md).
 *
 * <p>{@link ClientPortSecurity} loads and reloads the files. If there is an access file, {@link
 * AccessControl} verifies credentials and applies the rules, and each connection has a {@link
 * ConnectionAccess} that remembers its credentials. A router without an access file has neither.
 *
 * <p>Files are reloaded on other threads. Everything else runs on the router's thread.
 */
@NullMarked
package dev.dedalus.router.access;

import org.jspecify.annotations.NullMarked;
