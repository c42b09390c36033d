package dev.dedalus.trace;

import dev.dedalus.placement.PhysicalNode;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/** Prints a run as text: all events with their rows, and then the derivation of each violation. */
public final class TraceText {
  private static final String INDENT = "        ";

  private final ExplainedRun run;
  private final List<Derivation> derivations;
  private final StringBuilder out = new StringBuilder();

  private TraceText(ExplainedRun run) {
    this.run = run;
    this.derivations = run.derivations();
  }

  /** Returns the text, which ends with a line break. */
  public static String of(ExplainedRun run, TraceHeading heading) {
    TraceText text = new TraceText(run);
    text.line(heading.test() + heading.failure().map(why -> ": failed: " + why).orElse(": ok"));
    text.line("reproduce with: " + heading.command());
    run.omissions().forEach(text::line);
    text.line("\nEvents (+ stored, - deleted, = derived without being stored)\n");
    for (int i = 0; i < run.events().size(); i++) {
      text.event(i, run.events().get(i));
    }
    text.violations();
    return text.out.toString();
  }

  private void event(int position, ExplainedEvent event) {
    String number = Integer.toString(position);
    out.repeat(' ', Math.max(0, INDENT.length() - 2 - number.length())).append(number).append("  ");
    event.entry().millis().ifPresent(millis -> out.append(millis).append(" ms: "));
    line(event.text() + event.node().map(this::process).orElse(""));
    rows("= ", event.rows().derived());
    rows("- ", event.rows().removed());
    rows("+ ", event.rows().added());
  }

  private String process(PhysicalNode node) {
    return run.name(node).equals(node.name()) ? " (in " + node.name() + ")" : "";
  }

  private void rows(String sign, Collection<Integer> rows) {
    rows.forEach(id -> line(INDENT + "  " + sign + derivations.get(id).text()));
  }

  /** Lists each cause once, from the latest to the earliest. A tree would repeat and nest them. */
  private void violations() {
    BitSet causes = new BitSet();
    run.violations().forEach(causes::set);
    if (!causes.isEmpty()) {
      line("\nDerivation of the violation");
    }
    for (int id = causes.length() - 1; id >= 0; id = causes.previousSetBit(id - 1)) {
      Derivation derivation = derivations.get(id);
      derivation.premises().forEach(causes::set);
      if (derivation.origin() != Derivation.Origin.CONSTANT) {
        derivation(id, derivation);
      }
    }
  }

  private void derivation(int id, Derivation derivation) {
    ExplainedEvent event = run.events().get(derivation.event());
    String node = event.node().map(one -> " on " + run.name(one)).orElse("");
    line("\n#" + id + " " + derivation.text() + ", in event " + derivation.event() + node);
    line(
        "    "
            + derivation
                .rule()
                .map(rule -> rule.place() + ": " + rule.text())
                .orElse(derivation.origin().description()));
    for (int premise : derivation.premises()) {
      Derivation cause = derivations.get(premise);
      boolean constant = cause.origin() == Derivation.Origin.CONSTANT;
      line("    from " + (constant ? "" : "#" + premise + " ") + cause.text());
    }
    if (derivation.omittedPremises() > 0) {
      line("    and " + derivation.omittedPremises() + " more facts");
    }
    derivation.conditions().forEach(condition -> line("    where " + condition));
  }

  private void line(String line) {
    out.append(line).append('\n');
  }
}
