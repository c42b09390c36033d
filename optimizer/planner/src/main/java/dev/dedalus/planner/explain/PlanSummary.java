package dev.dedalus.planner.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.Prediction;
import dev.dedalus.planner.search.LimitDiagnosis;
import dev.dedalus.planner.search.Obstacle;
import dev.dedalus.semantics.CheckedProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The first lines of an explanation: the plan, its speed-up, its bottleneck and the remedy. */
final class PlanSummary {
  private final ExplainedPlan explained;
  private final Plan plan;
  private final Prediction predicted;
  private final List<String> lines = new ArrayList<>();

  private PlanSummary(ExplainedPlan explained) {
    this.explained = explained;
    this.plan = explained.plan();
    this.predicted = explained.shown().prediction();
  }

  static List<String> of(ExplainedPlan plan) {
    PlanSummary summary = new PlanSummary(plan);
    summary.add("Plan:", summary.pods());
    summary.add("Speed-up:", summary.speedUp());
    summary.add("Bottleneck:", summary.bottleneck());
    summary.add("Load:", ClientNotes.ofConcurrency(plan));
    summary.add("Next step:", summary.remedy());
    summary.addObstacles();
    WorkloadNotes.of(plan.plan().program(), plan.before().loads().measured())
        .ifPresent(note -> summary.add("Workload:", note));
    ClientNotes.ofHttp(plan).ifPresent(note -> summary.add("HTTP:", note));
    ClientNotes.ofKeys(plan).ifPresent(note -> summary.add("Keys:", note));
    CheckedProgram program = plan.plan().program();
    if (plan.plan().placement().shards() > 1) {
      summary.add("Note:", ShardNotes.basis(program) + " " + ShardNotes.NEVER_FALLS);
    } else {
      ShardNotes.ofService(program).ifPresent(note -> summary.add("Sharding:", note));
    }
    return summary.lines;
  }

  private void add(String label, String text) {
    lines.addAll(Paragraph.of("%-12s".formatted(label), text));
  }

  private String pods() {
    List<String> groups = new ArrayList<>();
    for (Part part : plan.placement().parts()) {
      int instances = plan.program().component(part.component()).instances();
      groups.add(instances * part.partitions() + " " + part.name());
    }
    groups.add(plan.routers() + " " + Prediction.ROUTER);
    int budget = plan.goals().maxPods().orElse(0);
    int shards = plan.placement().shards();
    return "%d%s pods (%s), %s"
        .formatted(
            predicted.pods(),
            budget > predicted.pods() ? " of " + budget : "",
            String.join(", ", groups),
            shards > 1 ? "in " + shards + " shards" : rewrites());
  }

  private String rewrites() {
    return switch (plan.steps().size()) {
      case 0 -> "without rewrites";
      case 1 -> "after 1 rewrite";
      default -> "after " + plan.steps().size() + " rewrites";
    };
  }

  private String speedUp() {
    Prediction before = explained.before().prediction();
    return explained.after().isEmpty()
        ? "none; predicted " + explained.before().summary()
        : String.format(
            Locale.ROOT,
            "%.1f times, predicted: %s, against %,.0f on %d pods without rewrites",
            predicted.throughputPerSecond() / before.throughputPerSecond(),
            explained.shown().summary(),
            before.throughputPerSecond(),
            before.pods());
  }

  private String bottleneck() {
    return String.format(
        Locale.ROOT,
        "%s, with %.2f µs of CPU time per request on its busiest pod",
        predicted.busiest(),
        predicted.busiestMicros());
  }

  private String remedy() {
    return explained
        .outlook()
        .map(this::forecast)
        .orElseGet(() -> LimitDiagnosis.remedy(plan, explained.profile()));
  }

  private String forecast(List<Prediction> larger) {
    if (larger.isEmpty()) {
      return "More pods gain nothing, because the busiest part cannot be split.";
    }
    List<String> gains =
        larger.stream()
            .map(next ->
                String.format(
                    Locale.ROOT,
                    "%.1f times on %d pods",
                    next.throughputPerSecond() / predicted.throughputPerSecond(),
                    next.pods()))
            .toList();
    return "Set goals.maxPods. The predicted speed-up is " + String.join(", ", gains) + ".";
  }

  private void addObstacles() {
    List<Obstacle> sequential = explained.findSequentialRules();
    for (Obstacle obstacle : sequential) {
      add("Obstacle:", obstacle.summary() + ":");
      obstacle.details().forEach(cause -> lines.addAll(Paragraph.of(" ".repeat(12) + "- ", cause)));
    }
    if (sequential.isEmpty()) {
      refusal().ifPresent(reason -> add("Obstacle:", reason));
    }
  }

  /** The most important refusal that keeps the plan from being faster. */
  private Optional<String> refusal() {
    return explained.obstacles().stream()
        .filter(RefusalGroup::wouldHelp)
        .findFirst()
        .map(refused -> refused.attempt() + " was refused: " + refused.reason());
  }
}
