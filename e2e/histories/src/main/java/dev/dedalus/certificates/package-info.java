/** Issues certificates for tests, so that the repository contains no keys. */
@NullMarked
package dev.dedalus.certificates;

import org.jspecify.annotations.NullMarked;
