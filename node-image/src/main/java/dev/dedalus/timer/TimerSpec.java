package dev.dedalus.timer;

import dev.dedalus.placement.DeclaredTimers;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.List;

/**
 * An unkeyed timer that a node runs.
 *
 * @param relation the timer's name
 * @param jitterMillis the maximum random delay that is added to each period
 */
public record TimerSpec(String relation, long periodMillis, long jitterMillis) {
  /**
   * Returns the timers that a node's part reads. Every shard runs them. In an unsharded plan, only
   * partition 0 does.
   */
  public static List<TimerSpec> of(Placement placement, PhysicalNode node) {
    if (placement.shards() == 1 && node.partition() != 0) {
      return List.of();
    }
    Part part = placement.part(node.part());
    return DeclaredTimers.of(placement, part)
        .filter(timer -> timer.after().isEmpty() && part.reads(timer.name()))
        .map(timer -> new TimerSpec(timer.name(), timer.periodMillis(), timer.jitterMillis()))
        .toList();
  }
}
