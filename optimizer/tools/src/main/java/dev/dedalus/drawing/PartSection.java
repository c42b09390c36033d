package dev.dedalus.drawing;

import dev.dedalus.advice.Advice;
import dev.dedalus.advice.source.TextDiff;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.Route;
import dev.dedalus.planner.explain.ExplainedPlan;
import dev.dedalus.planner.explain.ExplainedStep;
import dev.dedalus.planner.explain.NodeCost;
import dev.dedalus.planner.explain.RefusalGroup;
import dev.dedalus.planner.explain.ShardNotes;
import dev.dedalus.planner.search.Obstacle;
import dev.dedalus.semantics.CheckedRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;

/** What a page says about one part. */
final class PartSection {
  private static final int OBSTACLES_SHOWN = 4;
  private static final int RULES_SHOWN = 8;
  private static final double BAR_WIDTH = 160;

  private final ExplainedPlan plan;
  private final Part part;

  private PartSection(ExplainedPlan plan, Part part) {
    this.plan = plan;
    this.part = part;
  }

  /**
   * The section.
   *
   * @param interpreted why rules are not compiled, by part
   * @param advice of the whole program
   * @param sequential the obstacles of all parts
   */
  static Markup of(
      ExplainedPlan plan,
      Part part,
      Map<String, String> interpreted,
      List<Advice> advice,
      List<Obstacle> sequential) {
    PartSection section = new PartSection(plan, part);
    int instances = plan.plan().program().component(part.component()).instances();
    String of = part.name().equals(part.component()) ? "" : ", part of " + part.component();
    Placement placement = plan.plan().placement();
    String shards =
        placement.shards() == 1 ? "" : ", each with " + ShardNotes.perNode(placement, part);
    Markup all = head("part-" + part.name(), part.name(), Box.size(part, instances) + of + shards);
    plan.costs().stream()
        .skip(1)
        .filter(cost -> cost.part().equals(part.name()))
        .forEach(cost -> all.add(cost(cost)));
    String why = interpreted.get(part.name());
    if (why != null) {
      String slow = "Its rules are interpreted, which is slow: " + why;
      all.add(Markup.of("p", "class", "warning").prose(slow));
    }
    return all.add(section.advice(advice))
        .add(section.steps())
        .add(section.obstacles(sequential))
        .add(section.channels(), section.rules());
  }

  /** What the page says about the routers. */
  static Markup ofRouters(ExplainedPlan plan) {
    NodeCost cost = plan.costs().getFirst();
    return head("part-" + Route.CLIENT, "routers", Box.plural(cost.nodes(), "router"))
        .add(cost(cost));
  }

  private static Markup head(String id, String name, String size) {
    return Markup.of("section", "id", id)
        .add(
            Markup.of("div", "class", "head")
                .add(Markup.of("h2").text(name), Markup.of("p", "class", "soft").text(size)));
  }

  /** All of it, then each cost term with a bar. */
  private static List<Markup> cost(NodeCost cost) {
    String all =
        String.format(
            Locale.ROOT,
            "A request costs each node %.2f µs of CPU time. Peak utilization is %.0f %%.",
            cost.micros(),
            100 * cost.busy());
    double whole = cost.terms().values().stream().mapToDouble(Double::doubleValue).sum();
    Markup table = Markup.of("table");
    cost.terms()
        .forEach((unit, micros) -> {
          String width = Markup.number(whole == 0 ? 0 : BAR_WIDTH * micros / whole);
          Markup bar =
              Markup.of(
                      "svg",
                      "width",
                      Markup.number(BAR_WIDTH),
                      "height",
                      "6",
                      "aria-hidden",
                      "true")
                  .add(Markup.of("rect", "width", width, "height", "6", "rx", "2"));
          table.add(
              Markup.of("tr")
                  .add(
                      Markup.of("th").text(unit),
                      Markup.of("td", "class", "n")
                          .text(String.format(Locale.ROOT, "%.2f µs", micros)),
                      Markup.of("td").add(bar)));
        });
    return List.of(Markup.of("p").text(all), table);
  }

  /** Beside the part that bears the name of the component which it is about. */
  private List<Markup> advice(List<Advice> advice) {
    List<Markup> items = new ArrayList<>();
    for (Advice one : advice) {
      if (one.component().equals(part.name())) {
        SequencedMap<String, String> lines = new LinkedHashMap<>();
        one.parameters().forEach((name, value) -> lines.put(name, value.toString()));
        for (TextDiff text : one.texts()) {
          String file =
              text.name().equals(plan.plan().program().source().file())
                  ? "line "
                  : text.name() + ":";
          text.hunks()
              .forEach(hunk ->
                  lines.put(
                      file + (hunk.start() + 1),
                      hunk.added().isEmpty()
                          ? "(removed)"
                          : String.join("", hunk.added()).stripTrailing()));
        }
        String gain =
            String.format(
                Locale.ROOT,
                "Predicted on %d pods: %.1f times the unoptimized program, and %.1f times this plan. ",
                one.speed().pods(),
                one.speed().speedUp(),
                one.speed().gain());
        Markup item =
            Markup.of("li")
                .prose(one.change())
                .add(Markup.of("p", "class", "soft").prose(gain + one.storedData()))
                .add(
                    Markup.of("p", "class", one.needsReview() ? "warning" : "soft")
                        .prose(one.effects().text()));
        items.add(item.add(rules(lines)));
      }
    }
    return items.isEmpty()
        ? List.of()
        : List.of(Markup.of("h3").text("What would help"), Markup.of("ul").add(items));
  }

  /** Those that changed it, and the one that made it of another part. */
  private List<Markup> steps() {
    List<Markup> steps = new ArrayList<>();
    for (ExplainedStep step : plan.steps()) {
      boolean changed = step.step().component().equals(part.name());
      if (changed || step.step().into().filter(part.name()::equals).isPresent()) {
        Markup item =
            Markup.of("li", "value", String.valueOf(step.number()))
                .text(String.join(" ", step.words()));
        steps.add(changed && !step.rules().isEmpty() ? item.add(rules(step.rules())) : item);
      }
    }
    return steps.isEmpty()
        ? List.of()
        : List.of(Markup.of("h3").text("Rewrites"), Markup.of("ol").add(steps));
  }

  private List<Markup> obstacles(List<Obstacle> sequential) {
    List<RefusalGroup> all =
        plan.obstacles().stream().filter(group -> group.component().equals(part.name())).toList();
    List<RefusalGroup> helping =
        all.stream().filter(RefusalGroup::wouldHelp).limit(OBSTACLES_SHOWN).toList();
    List<RefusalGroup> others = all.stream().filter(each -> !helping.contains(each)).toList();
    List<Markup> shown = new ArrayList<>();
    for (Obstacle obstacle : sequential) {
      if (obstacle.part().equals(part.name())) {
        shown.add(Markup.of("h3").text("Obstacle"));
        shown.add(Markup.of("p").text(obstacle.summary() + ":"));
        shown.add(
            Markup.of("ul")
                .add(
                    obstacle.details().stream()
                        .map(cause -> Markup.of("li").prose(cause))
                        .toList()));
      }
    }
    if (!helping.isEmpty()) {
      shown.add(Markup.of("h3").text("Refused, but would have helped"));
      shown.add(list(helping));
    }
    if (!others.isEmpty()) {
      String title = others.size() + (helping.isEmpty() ? " refused" : " more refused");
      shown.add(folded(title, list(others), false));
    }
    return shown;
  }

  private static Markup list(List<RefusalGroup> obstacles) {
    Markup list = Markup.of("ul");
    for (RefusalGroup group : obstacles) {
      Markup attempt = Markup.of("p", "class", "soft").text(group.attempt());
      list.add(Markup.of("li").prose(group.reason()).add(attempt));
    }
    return list;
  }

  private Markup channels() {
    List<Markup> rows = new ArrayList<>();
    for (Route route : plan.shown().routes()) {
      if (route.from().equals(part.name())) {
        rows.add(channel("to " + route.to(), route));
      } else if (route.to().equals(part.name())) {
        rows.add(channel("from " + route.from(), route));
      }
    }
    Markup table = Markup.of("div", "class", "wide").add(Markup.of("table").add(rows));
    return folded(Box.plural(rows.size(), "channel"), table, false);
  }

  private Markup channel(String end, Route route) {
    Channel channel = Channel.of(plan.shown(), route);
    return Markup.of("tr")
        .add(
            Markup.of("td").add(Markup.of("code").text(channel.relation())),
            Markup.of("td").text(end),
            Markup.of("td").text(channel.choice()),
            Markup.of("td", "class", "n").text(channel.rate()));
  }

  private Markup rules() {
    SequencedMap<String, String> rules = new LinkedHashMap<>();
    for (CheckedRule rule : part.rules()) {
      if (!rule.implied()) {
        rules.put(rule.id(), ExplainedStep.text(rule));
      }
    }
    return folded(Box.plural(rules.size(), "rule"), rules(rules), rules.size() <= RULES_SHOWN);
  }

  private static Markup rules(SequencedMap<String, String> texts) {
    Markup list = Markup.of("ul", "class", "rules");
    texts.forEach((id, text) ->
        list.add(
            Markup.of("li")
                .add(Markup.of("span", "class", "id").text(id), Markup.of("code").text(text))));
    return list;
  }

  private static Markup folded(String title, Markup content, boolean open) {
    Markup details = open ? Markup.of("details", "open", "open") : Markup.of("details");
    return details.add(Markup.of("summary").text(title), content);
  }
}
