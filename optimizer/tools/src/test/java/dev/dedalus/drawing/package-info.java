/** Tests of the pictures of plans. */
@NullMarked
package dev.dedalus.drawing;

import org.jspecify.annotations.NullMarked;
