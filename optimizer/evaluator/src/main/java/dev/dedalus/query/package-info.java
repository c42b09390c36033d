/** Queries over the stored rows of a program, which run outside its nodes. */
@NullMarked
package dev.dedalus.query;

import org.jspecify.annotations.NullMarked;
