package dev.dedalus.trace;

import dev.dedalus.placement.PhysicalNode;
import dev.dedalus.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A recorded run with the derivation of each row and message. */
public final class ExplainedRun {
  private final RecordedRun run;
  private final DerivationList derivations;
  private final List<ExplainedEvent> events = new ArrayList<>();

  private ExplainedRun(RecordedRun run, RuleSources sources) {
    this.run = run;
    this.derivations = new DerivationList(run.limits());
    EventExplainer explainer = new EventExplainer(run, sources, derivations);
    for (RecordedRun.Entry entry : run.entries()) {
      events.add(explainer.explain(events.size(), entry));
    }
  }

  /** Finds all derivations, which can take some seconds. */
  public static ExplainedRun of(RecordedRun run) {
    return of(run, new RuleSources(run.placement().program().source().file(), 0, Optional.empty()));
  }

  /** The same with the author's own lines and rules. */
  public static ExplainedRun of(RecordedRun run, RuleSources sources) {
    return new ExplainedRun(run, sources);
  }

  List<ExplainedEvent> events() {
    return events;
  }

  List<Derivation> derivations() {
    return derivations.all();
  }

  Placement placement() {
    return run.placement();
  }

  RowText text() {
    return run.text();
  }

  /** Returns the name of a logical node, or of the process if a plan has split that node. */
  String name(PhysicalNode node) {
    Placement placement = run.placement();
    boolean whole =
        placement.partsOf(node.component()).size() == 1
            && placement.part(node.part()).partitions() == 1;
    return whole ? node.logical().toString() : node.name();
  }

  /** Returns the derivations of the rows that violate an assertion. */
  List<Integer> violations() {
    return events.stream()
        .filter(event -> event.entry().event() instanceof TraceEvent.Violation)
        .flatMap(event -> event.takes().stream())
        .toList();
  }

  /** Returns one sentence for each limit that the trace has reached. */
  public List<String> omissions() {
    List<String> omissions = new ArrayList<>();
    TraceLimits limits = run.limits();
    if (run.omittedLines() > 0) {
      omissions.add(
          format(
              "The last %,d events are missing, because a trace has at most %,d characters.",
              run.omittedLines(), limits.characters()));
    }
    for (int i = 0; i < events.size(); i++) {
      if (lacksRows(events.get(i).entry().event())) {
        omissions.add(
            format(
                "Rows and derivations are missing from event %d on, because a trace has at most"
                    + " %,d row changes.",
                i, limits.rowChanges()));
        break;
      }
    }
    if (derivations.abandonedSearches() > 0) {
      omissions.add(
          format(
              "%,d derivations are missing, because the search tries at most %,d rows for one"
                  + " derivation and %,d rows in all.",
              derivations.abandonedSearches(), limits.visitsPerRow(), limits.visits()));
    }
    return omissions;
  }

  private static boolean lacksRows(TraceEvent event) {
    return (event instanceof TraceEvent.Step step && step.ticks().isEmpty())
        || (event instanceof TraceEvent.Violation violation && violation.ticks().isEmpty());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
