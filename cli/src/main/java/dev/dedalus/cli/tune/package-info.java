/** The output of {@code dedalus tune}, and the changes that it makes to files. */
@NullMarked
package dev.dedalus.cli.tune;

import org.jspecify.annotations.NullMarked;
