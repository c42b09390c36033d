package dev.dedalus.cli.analyze;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.dedalus.cli.analyze.Analysis.PartCosts;
import dev.dedalus.cli.bench.ObservedLoad;
import dev.dedalus.cli.table.Explanation;
import dev.dedalus.cli.table.TextTable;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.drawing.ExplanationPage;
import dev.dedalus.plan.ClientTransport;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Workload;
import dev.dedalus.plan.Workload.RequestLoad;
import dev.dedalus.planner.explain.CostedPlacement;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.Paragraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code explain --analyze}. */
public final class AnalysisReport {
  private final Analysis analysis;
  private final Plan plan;
  private final Optional<ObservedLoad.Joint> joint;
  private final List<String> lines = new ArrayList<>();

  private AnalysisReport(Analysis analysis, Optional<ObservedLoad.Joint> joint) {
    this.joint = joint;
    this.analysis = analysis;
    this.plan = analysis.deployment().plan();
  }

  /** Rejects an output format that has no room for an analysis. */
  public static void check(Explanation.Format format) throws CommandException {
    if (format == Explanation.Format.svg) {
      throw CommandException.usage("--analyze has no SVG output; use --output html");
    }
  }

  /** Compares a load with the plan, and returns the result in a format other than SVG. */
  public static String of(Deployment deployment, ObservedLoad load, Explanation.Format format) {
    AnalysisReport report = new AnalysisReport(Analysis.of(deployment, load), load.joint());
    return switch (format) {
      case text -> report.text();
      case json -> report.json().toString();
      case html, svg -> report.page();
    };
  }

  private String text() {
    add("Load:", format("%,.0f requests/s", analysis.perSecond()) + transport());
    add("Requests:", mix());
    add("Bottleneck:", bottleneck());
    joint.ifPresent(steps ->
        add(
            "Joint:",
            format(
                "%s takes %.1f joint steps a second, which wait %.1f ms each for votes",
                steps.coordinator(), steps.perSecond(), steps.meanMillis())));
    TextTable table =
        new TextTable("part", "#pods", "#predicted us", "#measured us", "#busy", "#skew");
    for (PartCosts part : analysis.parts()) {
      table.row(
          part.name(),
          Integer.toString(part.pods()),
          format("%.2f", part.predictedMicros()),
          format("%.2f", part.measuredMicros()),
          format("%.0f %%", 100 * part.utilization()),
          format("%.2f", part.skew()));
    }
    lines.add("\n" + table.text());
    add("Next step:", remedy());
    if (!analysis.remedy().patch().isEmpty()) {
      lines.add("\n" + analysis.remedy().patch());
    }
    return String.join("\n", lines) + "\n";
  }

  private void add(String label, String text) {
    lines.addAll(Paragraph.of("%-12s".formatted(label), text));
  }

  private String transport() {
    ClientTransport seen = analysis.workload().calls().transport();
    ClientTransport planned = plan.workload().calls().transport();
    return " in "
        + words(seen)
        + (seen == planned ? "" : ", but the plan is for " + words(planned));
  }

  private static String words(ClientTransport transport) {
    return switch (transport) {
      case BINARY -> "binary sessions";
      case BATCHES -> "HTTP batches";
      case HTTP -> "single HTTP calls";
    };
  }

  private String mix() {
    Workload seen = analysis.workload();
    return Stream.concat(seen.requests().stream(), plan.workload().requests().stream())
        .map(RequestLoad::name)
        .distinct()
        .map(name ->
            format(
                "%s %.0f %% (planned: %.0f %%)",
                name, 100 * seen.share(name), 100 * plan.workload().share(name)))
        .collect(Collectors.joining(", "));
  }

  private String bottleneck() {
    PartCosts busiest = analysis.busiest();
    String predicted = plan.predicted().busiest();
    return analysis.bottleneck().isEmpty()
        ? "none at this load. A request costs less under more load, so the measured times are upper bounds."
        : busiest.name()
            + (busiest.name().equals(predicted)
                ? ", as predicted"
                : "; the plan predicts " + predicted);
  }

  private String remedy() {
    boolean hasPatch = !analysis.remedy().patch().isEmpty();
    return switch (analysis.remedy().result()) {
      case PlanResult.Planned _ when !hasPatch ->
          "None. The manifest agrees with the measurements.";
      case PlanResult.Planned(Plan next) ->
          format(
              "Merge the patch below into the manifest."
                  + " The planner then predicts %,.0f requests/s on %d pods, including %d for routers.%s",
              next.predicted().throughputPerSecond(),
              next.predicted().pods(),
              next.routers(),
              next.placement().shards() > plan.placement().shards()
                  ? " That plan has "
                      + next.placement().shards()
                      + " shards, and shards never merge."
                  : "");
      case PlanResult.Unreachable goal ->
          "With the measurements%s, no plan meets the goals: %s; %s"
              .formatted(
                  hasPatch ? " in the patch below" : "", goal.message(), goal.helpWithoutEdits());
      case PlanResult.StepRefused refused -> "There is no plan: " + refused.refusal().message();
    };
  }

  private ObjectNode json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("requestsPerSecond", Math.round(analysis.perSecond()));
    json.put("transport", analysis.workload().calls().transport().label());
    ObjectNode shares = json.putObject("shares");
    analysis.workload().requests().forEach(request -> shares.put(request.name(), request.share()));
    ArrayNode parts = json.putArray("parts");
    for (PartCosts part : analysis.parts()) {
      parts
          .addObject()
          .put("name", part.name())
          .put("pods", part.pods())
          .put("predictedMicros", rounded(part.predictedMicros()))
          .put("measuredMicros", rounded(part.measuredMicros()))
          .put("utilization", rounded(part.utilization()))
          .put("skew", rounded(part.skew()));
    }
    analysis.bottleneck().ifPresent(part -> json.put("bottleneck", part.name()));
    joint.ifPresent(steps ->
        json.putObject("jointSteps")
            .put("coordinator", steps.coordinator())
            .put("perSecond", rounded(steps.perSecond()))
            .put("meanMillis", rounded(steps.meanMillis())));
    json.set("patch", analysis.remedy().patch());
    if (analysis.remedy().result() instanceof PlanResult.Planned(Plan next)) {
      json.putObject("afterPatch")
          .put("throughputPerSecond", next.predicted().throughputPerSecond())
          .put("pods", next.predicted().pods())
          .put("routers", next.routers())
          .put("shards", next.placement().shards());
    }
    return json;
  }

  private static double rounded(double number) {
    return Math.round(1_000 * number) / 1_000.0;
  }

  private String page() {
    ExplainedPlan explained = ExplainedPlan.of(plan, analysis.deployment().profile());
    SortedMap<String, Double> micros = new TreeMap<>();
    analysis.parts().forEach(part -> micros.put(part.name(), part.measuredMicros()));
    Prediction measured =
        new Prediction(
            analysis.perSecond(),
            analysis.busiest().name(),
            plan.predicted().addedHops(),
            analysis.parts().stream().mapToInt(PartCosts::pods).sum(),
            micros);
    CostedPlacement shown = explained.shown();
    int routers = analysis.parts().getFirst().pods();
    return ExplanationPage.ofMeasurement(
        explained, new CostedPlacement(routers, shown.costs(), measured), text());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
