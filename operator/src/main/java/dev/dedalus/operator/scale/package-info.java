/**
 * Measures the load on a protocol's pods, and scales the protocol (docs/operate/scaling.md).
 *
 * <p>{@code LoadWindow} turns two minutes of metrics into a {@code ProtocolLoad}, in which {@code
 * PodLoad} defines saturation. {@code ScalingPolicy} decides from that load and from ten minutes of
 * {@code LoadHistory}, and {@code GoalAssessment} compares the load with the goal. {@code
 * Autoscaler} holds this state for each protocol.
 */
@NullMarked
package dev.dedalus.operator.scale;

import org.jspecify.annotations.NullMarked;
