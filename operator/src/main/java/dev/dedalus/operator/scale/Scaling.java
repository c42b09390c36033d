package dev.dedalus.operator.scale;

import dev.dedalus.operator.apply.ProtocolEvent;
import dev.dedalus.operator.validate.ScalingTarget;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A decision of the autoscaler.
 *
 * @param routers present if the number of routers changes in place
 * @param event reports a change
 */
record Scaling(ScalingTarget target, OptionalInt routers, Optional<ProtocolEvent> event) {
  static Scaling keep(ScalingTarget target) {
    return new Scaling(target, OptionalInt.empty(), Optional.empty());
  }
}
