/**
 * The status that the operator writes to a {@code DedalusProtocol}.
 *
 * <p>Start at {@link ProtocolStatus}. {@link ConditionType} and {@link Reason} list the conditions
 * and their stable reasons, which docs/reference/conditions.md describes.
 */
@NullMarked
package dev.dedalus.crds.status;

import org.jspecify.annotations.NullMarked;
