package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ScriptPhase;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.syntax.ScriptEvent.Members;
import dev.dedalus.syntax.Span;
import dev.dedalus.value.Value.NodeValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a test script crashes only running nodes and restarts only crashed ones, and likewise
 * for message loss.
 */
final class FaultOrderCheck {
  private final CheckedProgram program;
  private final DiagnosticCollector report;
  private final Set<Fault> standing = new HashSet<>();

  FaultOrderCheck(CheckedProgram program, DiagnosticCollector report) {
    this.program = program;
    this.report = report;
  }

  void check(List<ScriptEvent> script) {
    for (ScriptPhase scriptPhase : ScriptPhase.of(script)) {
      Set<Fault> changed = new HashSet<>();
      for (ScriptEvent event : scriptPhase.events()) {
        switch (event.action()) {
          case ScriptEvent.Ask _, ScriptEvent.Wait _, ScriptEvent.Clients _ -> {}
          case ScriptEvent.Crash(Members members) ->
              begin(faults(members), changed, event.span(), all(members) + " already down");
          case ScriptEvent.Start(Members members) ->
              end(
                  faults(members),
                  changed,
                  event.span(),
                  none(members) + " down here, so there is nothing to start");
          case ScriptEvent.Lose(Members from, Members to) ->
              begin(
                  faults(from, to),
                  changed,
                  event.span(),
                  "all " + messages(from, to) + " are already being lost");
          case ScriptEvent.Heal(Members from, Members to) ->
              end(
                  faults(from, to),
                  changed,
                  event.span(),
                  "no " + messages(from, to) + " are being lost here, so there is nothing to heal");
        }
      }
    }
  }

  private void begin(List<Fault> faults, Set<Fault> changed, Span span, String otherwise) {
    List<Fault> begun =
        change(faults, changed, span, fault -> !standing.contains(fault), otherwise);
    standing.addAll(begun);
  }

  private void end(List<Fault> faults, Set<Fault> changed, Span span, String otherwise) {
    List<Fault> ended = change(faults, changed, span, standing::contains, otherwise);
    ended.forEach(standing::remove);
  }

  private List<Fault> change(
      List<Fault> faults,
      Set<Fault> changed,
      Span span,
      Predicate<Fault> possible,
      String otherwise) {
    List<Fault> affected = faults.stream().filter(possible).toList();
    Optional<Fault> twice = faults.stream().filter(changed::contains).findFirst();
    changed.addAll(faults);
    if (twice.isPresent()) {
      wrong(
          span,
          twice.get().shown() + " changes state twice at the same time",
          "give the two events different times");
    } else if (affected.isEmpty()) {
      wrong(span, otherwise, "`crash` must come before `start`, and `lose` before `heal`");
    }
    return affected;
  }

  private String all(Members members) {
    return isSingle(members) ? name(members) + " is" : "all instances of " + name(members) + " are";
  }

  private String none(Members members) {
    return isSingle(members)
        ? name(members) + " is not"
        : "no instance of " + name(members) + " is";
  }

  private String messages(Members from, Members to) {
    return "messages from " + name(from) + " to " + name(to);
  }

  private String name(Members members) {
    return "`"
        + (isSingle(members) ? program.nodes(members).getFirst() : members.component())
        + "`";
  }

  private boolean isSingle(Members members) {
    return program.nodes(members).size() == 1;
  }

  private void wrong(Span span, String message, String help) {
    report.add(DiagnosticCode.FAULT_ORDER, span, message, help);
  }

  private List<Fault> faults(Members members) {
    return program.nodes(members).stream().map(node -> new Fault(node, null)).toList();
  }

  private List<Fault> faults(Members from, Members to) {
    List<Fault> faults = new ArrayList<>();
    for (NodeValue sender : program.nodes(from)) {
      program.nodes(to).forEach(receiver -> faults.add(new Fault(sender, receiver)));
    }
    return faults;
  }

  /** A node that is down or, with a receiver, whose messages to that are lost. */
  private record Fault(NodeValue node, @Nullable NodeValue receiver) {
    String shown() {
      return receiver == null
          ? "`" + node + "`"
          : "the link from `" + node + "` to `" + receiver + "`";
    }
  }
}
