/** Issues the certificates of a protocol, for the operator and for local runs. */
@NullMarked
package dev.dedalus.pki;

import org.jspecify.annotations.NullMarked;
