/**
 * The access file, which tells a router how to verify tokens and which caller may send which
 * request. The operator and users write it, and routers read it. See
 * docs/operate/authentication.md.
 */
@NullMarked
package dev.dedalus.admin.access;

import org.jspecify.annotations.NullMarked;
