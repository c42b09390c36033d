/**
 * Loads certificates and keys from PEM files, and reloads them while a process runs.
 *
 * <p>A {@link TlsIdentity} is what a process presents, and a {@link TrustBundle} is what it
 * accepts. {@link TlsContexts} turns both into a context of the JDK's TLS provider. A {@link
 * Reloader} keeps such a value current as its files change. Error messages name the file, and never
 * contain key material.
 */
@NullMarked
package dev.dedalus.tls;

import org.jspecify.annotations.NullMarked;
