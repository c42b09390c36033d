/** What nodes and routers are started with: the plan file, and the names in their certificates. */
@NullMarked
package dev.dedalus.admin.plan;

import org.jspecify.annotations.NullMarked;
