/**
 * The identity that tells two deployments of one plan apart
 * (docs/internals/peer-protocol.md#deployment-identity), and the secret of a local deployment.
 */
@NullMarked
package dev.dedalus.transport.deployment;

import org.jspecify.annotations.NullMarked;
