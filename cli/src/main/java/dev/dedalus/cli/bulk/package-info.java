/**
 * {@code dedalus call --from}: one request for each row of a file. All requests belong to one
 * session, and a row's number is its request id, so a service recognizes the rows that a resumed
 * command sends again.
 */
@NullMarked
package dev.dedalus.cli.bulk;

import org.jspecify.annotations.NullMarked;
