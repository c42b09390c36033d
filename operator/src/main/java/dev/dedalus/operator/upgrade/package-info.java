/**
 * Brings protocols to the operator's node image and library revision, a few at a time
 * (docs/operate/upgrades.md). Start at {@link dev.dedalus.operator.upgrade.Upgrade}.
 */
@NullMarked
package dev.dedalus.operator.upgrade;

import org.jspecify.annotations.NullMarked;
