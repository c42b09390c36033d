package dev.dedalus.planner.explain;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.plan.GeneratedChannels;
import dev.dedalus.plan.Plan;
import dev.dedalus.rewrite.AppliedStep;
import dev.dedalus.rewrite.RewriteCatalogue;
import dev.dedalus.rewrite.RoleDecoupling;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.syntax.Printer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A rewrite of a plan for people.
 *
 * @param number its place in the plan, from 1
 * @param step what a plan says of it
 * @param words one sentence about what it changes, in pieces that stay together
 * @param rules the texts of the rules that move or are changed, by id, as they were before
 */
public record ExplainedStep(
    int number, Step step, List<String> words, SequencedMap<String, String> rules) {

  static List<ExplainedStep> of(Plan plan) {
    List<ExplainedStep> steps = new ArrayList<>();
    Placement before = Placement.asWritten(plan.program());
    for (AppliedStep applied : plan.steps()) {
      Step step = applied.step();
      int number = steps.size() + 1;
      SequencedMap<String, String> rules = new LinkedHashMap<>();
      for (String id : step.rules()) {
        rule(before, step.component(), id).ifPresent(text -> rules.put(id, text));
      }
      List<String> words = new ArrayList<>(sentence(before, step));
      List<String> watermarks = applied.evidence().claims().get("watermarks");
      if (watermarks != null) {
        words.add("(each with its own " + String.join(", ", watermarks) + ")");
      }
      steps.add(new ExplainedStep(number, step, words, rules));
      before = after(before, step, number);
    }
    return steps;
  }

  private static List<String> sentence(Placement before, Step step) {
    if (step.shards() > 1) {
      return List.of(step.rewrite(), "into", String.valueOf(step.shards()), "shards");
    }
    List<String> words = new ArrayList<>(List.of(step.rewrite(), "of", step.component()));
    step.into().ifPresent(into -> words.addAll(List.of("into", into)));
    if (step.rewrite().equals(RoleDecoupling.NAME)) {
      words.add("(all parts of a node restart together)");
    }
    if (step.partitions() != 1) {
      words.addAll(List.of("into", String.valueOf(step.partitions()), "partitions"));
    }
    // The keys of a decoupling only name the relations that its gate broadcasts.
    List<String> keys = step.into().isPresent() ? List.of() : arrivingKeys(before, step);
    if (!keys.isEmpty()) {
      words.add("by");
      keys.subList(0, keys.size() - 1).forEach(key -> words.add(key + ","));
      words.add(keys.getLast());
    }
    return Collections.unmodifiableList(words);
  }

  /** Keys of what arrives; those of what is derived follow from them. */
  private static List<String> arrivingKeys(Placement before, Step step) {
    String component = before.part(step.component()).component();
    return GeneratedChannels.arrivingKeys(before, component, step.keys());
  }

  private static Optional<String> rule(Placement placement, String name, String id) {
    Part part = placement.part(name);
    return part.rules().stream()
        .filter(rule -> rule.id().equals(id))
        .findFirst()
        .map(ExplainedStep::text);
  }

  /** Prints a rule, with its file and line in a comment if it was included. */
  public static String text(CheckedRule rule) {
    return Printer.print(rule.shown())
        + rule.shown().span().includedLine().map(line -> " // " + line).orElse("");
  }

  private static Placement after(Placement before, Step step, int number) {
    return RewriteCatalogue.find(step.rewrite())
        .map(rewrite -> rewrite.rewrite(before, step, number))
        .orElse(before);
  }
}
