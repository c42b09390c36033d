/** Tests of the package dev.dedalus.operator.tls. */
@NullMarked
package dev.dedalus.operator.tls;

import org.jspecify.annotations.NullMarked;
