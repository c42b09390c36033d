package dev.dedalus.semantics.check;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.LoopTriggers;
import dev.dedalus.semantics.StronglyConnected;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Warns about messages that trigger each other in a cycle that nothing can stop. The graph has an
 * edge to the head of each rule from each of its {@link LoopTriggers}.
 */
final class MessageCycles {
  private final CheckedProgram program;
  private final List<String> names = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<List<Integer>> successors = new ArrayList<>();
  private final Map<String, List<Send>> senders = new HashMap<>();

  private MessageCycles(CheckedProgram program) {
    this.program = program;
    for (Component component : program.components()) {
      LoopTriggers triggers = new LoopTriggers(program, component);
      for (CheckedRule rule : component.rules()) {
        List<String> reads = rule.implied() ? List.of() : triggers.of(rule.shown());
        if (!reads.isEmpty()) {
          add(component, rule.shown(), reads);
        }
      }
    }
  }

  static void check(CheckedProgram program, DiagnosticCollector report) {
    MessageCycles search = new MessageCycles(program);
    for (List<Integer> members : StronglyConnected.of(search.successors)) {
      search.check(members, report);
    }
  }

  private void check(List<Integer> members, DiagnosticCollector report) {
    Optional<Integer> first =
        members.stream().filter(member -> senders.containsKey(names.get(member))).findFirst();
    if (first.isEmpty()) {
      return;
    }
    List<Integer> cycle = shortest(first.get());
    if (cycle.isEmpty()) {
      return;
    }
    String channel = names.get(first.get());
    report.add(
        DiagnosticCode.MESSAGE_CYCLE,
        place(channel, cycle.getLast()),
        "messages may loop forever: "
            + cycle.stream()
                .map(names::get)
                .filter(senders::containsKey)
                .collect(Collectors.joining(" -> "))
            + " -> "
            + channel,
        "give a rule in the cycle a condition that ends it, or make it wait for a timer; if the loop is"
            + " intended, write `// allow DED-0903` above this rule");
  }

  /**
   * Finds a shortest cycle through a relation.
   *
   * @return its relations, starting with the given one; empty if there is no cycle
   */
  private List<Integer> shortest(int start) {
    Map<Integer, Integer> before = new HashMap<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      int at = open.remove();
      for (int next : successors.get(at)) {
        if (next == start) {
          List<Integer> way = new ArrayList<>(List.of(at));
          while (way.getLast() != start) {
            way.add(before.getOrDefault(way.getLast(), start));
          }
          return way.reversed();
        }
        if (before.putIfAbsent(next, at) == null) {
          open.add(next);
        }
      }
    }
    return List.of();
  }

  /** The first rule that sends the channel because of a relation. */
  private Span place(String channel, int because) {
    return senders.getOrDefault(channel, List.of()).stream()
        .filter(send -> send.from().contains(because))
        .map(Send::head)
        .findFirst()
        .orElse(Span.NONE);
  }

  private void add(Component component, Rule rule, List<String> triggers) {
    String head = rule.head().relation();
    int to = number(component, head);
    List<Integer> from = triggers.stream().map(read -> number(component, read)).toList();
    from.forEach(read -> successors.get(read).add(to));
    if (rule.kind() == Rule.Kind.SEND) {
      senders
          .computeIfAbsent(head, name -> new ArrayList<>())
          .add(new Send(rule.head().span(), from));
    }
  }

  /** Channels are one node each; other relations one in each component. */
  private int number(Component component, String relation) {
    boolean global = program.globals().containsKey(relation);
    String name = global ? relation : component.name() + " " + relation;
    Integer known = numbers.get(name);
    if (known == null) {
      known = names.size();
      numbers.put(name, known);
      names.add(name);
      successors.add(new ArrayList<>());
    }
    return known;
  }

  /** The head of a {@code :~} rule, and what its body reads. */
  private record Send(Span head, List<Integer> from) {}
}
