/** The certificate checker's analysis of decoupled roles. */
@NullMarked
package dev.dedalus.certificate.roles;

import org.jspecify.annotations.NullMarked;
