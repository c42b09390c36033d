package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the rules with which a reliable channel would break its promise. It reads a program in
 * which such channels are still ordinary ones.
 */
public final class ReliableChannelCheck {
  private final CheckedProgram program;
  private final Map<String, Declaration.Channel> channels = new LinkedHashMap<>();
  private final List<Diagnostic> found = new ArrayList<>();

  private ReliableChannelCheck(CheckedProgram program) {
    this.program = program;
    program.source().declarations(Declaration.Channel.class).stream()
        .filter(channel -> channel.reliable().isPresent())
        .forEach(channel -> channels.put(channel.name(), channel));
  }

  /** Returns errors and refusals. */
  public static List<Diagnostic> of(CheckedProgram program) {
    ReliableChannelCheck check = new ReliableChannelCheck(program);
    check.channels.values().forEach(check::checkEnds);
    program.components().forEach(check::checkGeneration);
    return check.found;
  }

  /** Rewrites preserve the meaning of a generation only for the rules of the library. */
  private void checkGeneration(Component component) {
    for (CheckedRule rule : component.rules()) {
      if (rule.reads(Relation.GENERATION) && !head(rule).startsWith(GeneratedNames.RELIABLE)) {
        error(
            rule.rule().span(), "`self::generation` belongs to the compiler", "read `incarnation`");
      }
    }
  }

  private void checkEnds(Declaration.Channel channel) {
    String name = channel.name();
    List<Component> senders = having(rule -> head(rule).equals(name));
    List<Component> receivers = having(rule -> rule.reads(name));
    if (senders.size() != 1 || receivers.isEmpty()) {
      error(
          channel.span(),
          "a reliable channel needs one component that sends it, and one that reads it",
          senders.size() > 1
              ? "declare a channel for each sender"
              : "add the missing rules, or remove the channel");
      return;
    }
    checkSends(senders.getFirst(), name);
    checkEffects(receivers.getFirst(), channel);
  }

  private List<Component> having(Predicate<CheckedRule> rule) {
    return program.components().stream()
        .filter(component -> component.rules().stream().anyMatch(rule))
        .toList();
  }

  private void checkSends(Component sender, String channel) {
    EventFlow flow = new EventFlow(program, sender);
    for (CheckedRule rule : sender.rules()) {
      if (!head(rule).equals(channel)) {
        continue;
      }
      if (flow.followsFromState(rule)) {
        error(
            rule.rule().span(),
            "this rule needs no event, so it would send `%s` in every tick".formatted(channel),
            "send it together with a request, a message, a timer or a `new` row");
      } else {
        flow.mergedEvent(rule)
            .ifPresent(event ->
                found.add(
                    new Diagnostic(
                        DiagnosticCode.EQUAL_EFFECTS,
                        rule.rule().span(),
                        "two rows of `%s` in one tick can give equal messages, which are sent once"
                            .formatted(GeneratedNames.shown(event.relation())),
                        "add the columns that tell them apart to the message, such as the client"
                            + " and the id of a request")));
      }
    }
  }

  private void checkEffects(Component receiver, Declaration.Channel channel) {
    EventFlow flow = new EventFlow(program, receiver);
    Set<String> events = flow.eventsOf(channel.name());
    Set<String> timed = flow.eventsOf(Relation.CLOCK);
    boolean hasDurableEffect = false;
    int before = found.size();
    for (CheckedRule rule : receiver.rules()) {
      if (events.stream().noneMatch(rule::reads)) {
        continue;
      }
      if (timed.stream().anyMatch(rule::reads)) {
        error(
            rule.rule().span(),
            "`%s` can arrive in any tick, but the clock has a row only in the first"
                .formatted(channel.name()),
            "put the time into the message, or read it when a timer of the stored row fires");
      }
      boolean changesTable = flow.isTable(head(rule)) && rule.rule().kind() != Rule.Kind.FORGET;
      hasDurableEffect |=
          changesTable ? receiver.keeps(head(rule)) : channels.containsKey(head(rule));
      if (changesTable
          && !receiver.keeps(head(rule))
          && !Collections.disjoint(events, rule.positiveRelations())) {
        refuse(
            rule.rule().span(),
            "a crash loses this effect of `%s`, which is not sent again".formatted(channel.name()),
            "add `%s` to the `keeps` of `%s`".formatted(head(rule), receiver.name()));
      }
    }
    if (!hasDurableEffect && found.size() == before) {
      refuse(
          channel.span(),
          "`%s` changes no durable table and causes no reliable message".formatted(channel.name()),
          "store its effect, or remove `reliable`; other messages and replies can be lost");
    }
  }

  private static String head(CheckedRule rule) {
    return rule.rule().head().relation();
  }

  private void error(Span span, String message, String help) {
    found.add(new Diagnostic(DiagnosticCode.RELIABLE_CHANNEL, span, message, help));
  }

  private void refuse(Span span, String message, String help) {
    found.add(new Diagnostic(DiagnosticCode.VOLATILE_EFFECT, span, message, help));
  }
}
