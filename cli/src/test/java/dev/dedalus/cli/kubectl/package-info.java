/** Tests of the package of this name. */
@NullMarked
package dev.dedalus.cli.kubectl;

import org.jspecify.annotations.NullMarked;
