/** The cutover for the node images of releases 1 to 3, which have no fence. */
@NullMarked
package dev.dedalus.operator.migrate.compat;

import org.jspecify.annotations.NullMarked;
