package dev.dedalus.advice;

import dev.dedalus.plan.Plan;
import java.util.List;

/**
 * The result of a search for edits.
 *
 * @param plan the best plan of the unedited program, within the budget that all edits get
 * @param speed the prediction of that plan
 * @param advice the fastest edit first, but an unproved claim last
 * @param rejected faster edits that failed a check
 * @param ideas changes of requests that could help, as sentences
 * @param isComplete false if the time ran out
 */
public record Tuning(
    Plan plan,
    Advice.Speed speed,
    List<Advice> advice,
    List<Rejected> rejected,
    List<String> ideas,
    boolean isComplete) {
  /** An edit that is not offered, with a reason that can follow "because". */
  public record Rejected(String change, String reason) {}
}
