package dev.dedalus.planner.explain;

import dev.dedalus.cost.ClientCallCost;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.Sizing;
import dev.dedalus.semantics.StoredAnswers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Says what limits other clients than the workload's, and what limits keyed requests. */
public final class ClientNotes {
  /** See docs/operate/storage.md#stored-answers. */
  private static final double KEYED_WRITES_PER_PARTITION = 800;

  /** A lower limit than this share of the prediction is worth a note. */
  private static final double NOTABLE = 0.9;

  private static final double MICROS_PER_SECOND = 1e6;

  private ClientNotes() {}

  /** Says how many requests in flight the prediction needs. */
  public static String ofConcurrency(ExplainedPlan plan) {
    Sizing sizing = plan.shown().costs().sizing();
    if (plan.plan().workload().concurrency().isEmpty()) {
      return String.format(
          Locale.ROOT,
          "The prediction needs about %,.0f requests in flight. For fewer, set workload.concurrency.",
          BigDecimal.valueOf(sizing.inFlight()).round(new MathContext(2)));
    }
    return String.format(
            Locale.ROOT, "The prediction is for %,.0f requests in flight.", sizing.inFlight())
        + (sizing.isLatencyBound() ? " They are too few to saturate any pod." : "");
  }

  /** Returns the throughput of single HTTP calls, if the plan is for faster clients. */
  public static Optional<String> ofHttp(ExplainedPlan plan) {
    CostedPlacement shown = plan.shown();
    Workload workload = plan.plan().workload();
    double calls =
        ClientCallCost.micros(
            workload.calls().singly(),
            plan.profile(),
            workload.keyedShare(),
            shown.loads().measured().router().bytes());
    double micros =
        shown.micros(Route.CLIENT) + (calls - shown.loads().callMicros()) / shown.routers();
    return ifNotable(
        shown,
        MICROS_PER_SECOND / micros,
        "With one HTTP call for each request, the routers allow only %,.0f requests/s. To plan for"
            + " such clients, set workload.transport: Http.");
  }

  /** Returns the limit that the stored answers to keyed requests impose, if it is lower. */
  public static Optional<String> ofKeys(ExplainedPlan plan) {
    CostedPlacement shown = plan.shown();
    double keyedShare = plan.plan().workload().keyedShare();
    return shown.placement().parts().stream()
        .filter(part -> keyedShare > 0 && storesAnswers(shown.placement(), part))
        .min(Comparator.comparingInt(Part::partitions))
        .flatMap(part ->
            ifNotable(
                shown,
                KEYED_WRITES_PER_PARTITION * part.partitions() / keyedShare,
                "In pods of 512Mi, the stored answers to keyed writes allow at most %,.0f requests/s"
                    + " for longer than a few minutes. Raise the memory limit, or use sessions."));
  }

  private static boolean storesAnswers(Placement placement, Part part) {
    return !StoredAnswers.tables(placement.program(), part.component()).isEmpty();
  }

  private static Optional<String> ifNotable(CostedPlacement shown, double perSecond, String note) {
    return perSecond < NOTABLE * shown.prediction().throughputPerSecond()
        ? Optional.of(String.format(Locale.ROOT, note, perSecond))
        : Optional.empty();
  }
}
