/** Tests of PEM files, trust and reloading. */
@NullMarked
package dev.dedalus.tls;

import org.jspecify.annotations.NullMarked;
