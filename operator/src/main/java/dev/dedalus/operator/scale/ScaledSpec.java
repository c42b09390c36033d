package dev.dedalus.operator.scale;

import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.validate.Validated;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A validated spec with the autoscaler's target.
 *
 * @param routers present if the active plan's number of routers changes in place
 * @param event reports a change, or that the load is unknown
 * @param goal present if the spec is valid and has a throughput goal or autoscaling
 */
public record ScaledSpec(
    Validated validated,
    OptionalInt routers,
    Optional<ProtocolEvent> event,
    Optional<GoalReport> goal) {
  static ScaledSpec of(Validated validated, Optional<GoalReport> goal) {
    return new ScaledSpec(validated, OptionalInt.empty(), Optional.empty(), goal);
  }
}
