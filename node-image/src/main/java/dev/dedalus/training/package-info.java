/** The workload from which the build creates the class caches of nodes and routers. */
@NullMarked
package dev.dedalus.training;

import org.jspecify.annotations.NullMarked;
