/** The certificate checker's conditions for local watermarks, other than the agreement on keys. */
@NullMarked
package dev.dedalus.certificate.watermark;

import org.jspecify.annotations.NullMarked;
