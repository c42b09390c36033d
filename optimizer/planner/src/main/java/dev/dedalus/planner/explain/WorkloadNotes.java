package dev.dedalus.planner.explain;

import dev.dedalus.cost.Measurement;
import dev.dedalus.plan.Route;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.RejectReply;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says where the planner's simulation is probably not the user's system. */
final class WorkloadNotes {
  /** An outcome or a message that is rarer than this hardly affects the prediction. */
  private static final double RARE = 0.05;

  private static final int HTTP_ERROR = 400;
  private static final int CHANNELS_MAX = 4;

  private final CheckedProgram program;
  private final Measurement measured;

  private WorkloadNotes(CheckedProgram program, Measurement measured) {
    this.program = program;
    this.measured = measured;
  }

  /**
   * Returns a paragraph, unless the simulation looks normal.
   *
   * @param measured the counts of the unoptimized program
   */
  static Optional<String> of(CheckedProgram program, Measurement measured) {
    WorkloadNotes notes = new WorkloadNotes(program, measured);
    List<String> failing =
        program.requests().stream().flatMap(request -> notes.outcome(request).stream()).toList();
    List<String> findings =
        Stream.concat(failing.stream(), notes.unusedChannels().stream()).toList();
    return findings.isEmpty() || measured.truncated()
        ? Optional.empty()
        : Optional.of(
            "In the simulation, "
                + String.join(", and ", findings)
                + ". If real requests differ, describe their values in workload.fields, and the"
                + " requests that precede them in workload.setup.");
  }

  /** Describes a request that mostly fails, or that hardly ever gets its first declared reply. */
  private Optional<String> outcome(Request request) {
    Map<String, Double> counts =
        measured.outcomes().getOrDefault(request.relation(), new TreeMap<>());
    double all = counts.values().stream().mapToDouble(count -> count).sum();
    if (all == 0 || request.replies().isEmpty()) {
      return Optional.empty();
    }
    Map.Entry<String, Double> usual =
        Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
    boolean isSuspect =
        (isError(usual.getKey()) && usual.getValue() > all / 2)
            || counts.getOrDefault(request.replies().getFirst(), 0.0) < RARE * all;
    String reply =
        usual.getKey().equals(Measurement.NO_REPLY)
            ? "no reply"
            : "`" + RejectReply.shown(program, usual.getKey()) + "`";
    return Optional.of(
            "%d %% of the `%s` requests get %s"
                .formatted(Math.round(100 * usual.getValue() / all), request.relation(), reply))
        .filter(_ -> isSuspect);
  }

  private boolean isError(String reply) {
    return reply.equals(Measurement.NO_REPLY)
        || RejectReply.is(program, reply)
        || program.source().declarations(Declaration.Reply.class).stream()
            .anyMatch(declared -> declared.name().equals(reply) && declared.status() >= HTTP_ERROR);
  }

  /**
   * Names the channels on which a request could send directly, and hardly does. A channel that only
   * timers and messages use usually handles failures.
   */
  private Optional<String> unusedChannels() {
    if (ServiceContract.isService(program)) {
      return Optional.empty();
    }
    List<String> unused =
        program.components().stream()
            .flatMap(component ->
                component.rules().stream()
                    .filter(rule ->
                        rule.rule().kind() == Rule.Kind.SEND && rule.shown().span().ownLine() > 0)
                    .filter(rule ->
                        sent(rule.rule().head().relation())
                            < RARE * requestsReaching(component, rule))
                    .map(rule -> rule.rule().head().relation()))
            .filter(name -> program.global(name).kind() != Relation.Kind.REPLY)
            .distinct()
            .limit(CHANNELS_MAX)
            .map(name -> "`" + name + "`")
            .toList();
    return unused.isEmpty()
        ? Optional.empty()
        : Optional.of("requests hardly ever cause a message on " + String.join(" or ", unused));
  }

  private double sent(String relation) {
    return measured.messages().keySet().stream()
        .mapToDouble(sender -> measured.messages(sender, relation))
        .sum();
  }

  /** Returns the share of the requests from which a rule derives something in their own tick. */
  private double requestsReaching(Component component, CheckedRule sender) {
    Set<String> read = new HashSet<>(sender.positiveRelations());
    Predicate<String> isView =
        name ->
            component.rules().stream()
                .noneMatch(rule ->
                    rule.rule().kind() == Rule.Kind.NEXT
                        && rule.rule().head().relation().equals(name));
    for (int before = 0; before < read.size(); ) {
      before = read.size();
      for (CheckedRule rule : component.rules()) {
        String head = rule.rule().head().relation();
        if (rule.rule().kind() == Rule.Kind.NOW && read.contains(head) && isView.test(head)) {
          read.addAll(rule.positiveRelations());
        }
      }
    }
    return read.stream().mapToDouble(name -> measured.messages(Route.CLIENT, name)).sum();
  }
}
