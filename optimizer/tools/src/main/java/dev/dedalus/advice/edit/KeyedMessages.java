package dev.dedalus.advice.edit;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Splits a message that has the rows of many keys into one message for each key, since a message
 * goes to a single partition. Replicas that gossip their whole state send such messages.
 *
 * <pre>
 * channel state(from: node | k: string, v: int);     channel state(from: node, k: string | v: int);
 * state@p(me | k, v) :~ ..                           state@p(me, k | v) :~ ..
 * </pre>
 */
final class KeyedMessages {
  /** For each channel to split, the position of the key among the columns of its rows. */
  private final SortedMap<String, Integer> keys = new TreeMap<>();

  private boolean possible = true;

  private KeyedMessages() {}

  /**
   * Splits the channels of a component whose rows have the key; empty if there is no such channel.
   */
  static Optional<CandidateEdit> of(CandidateEdit edit, String component, KeyCandidate candidate) {
    String key = candidate.name();
    KeyedMessages change = new KeyedMessages();
    List<Declaration> declarations = edit.source().declarations();
    for (Declaration declaration : declarations) {
      if (declaration instanceof Declaration.Channel channel
          && candidate.isField()
          && edit.program().component(component).rules().stream()
              .anyMatch(rule -> rule.reads(channel.name()))) {
        int single = channel.columns().size();
        candidate.positions(component, channel.name(), single + channel.rows().size()).stream()
            .findFirst()
            .filter(position -> position >= single)
            .ifPresent(position -> change.keys.put(channel.name(), position - single));
      }
    }
    if (change.keys.isEmpty()) {
      return Optional.empty();
    }
    List<Declaration> changed = declarations.stream().map(change::statement).toList();
    String names = Names.listed(change.keys.keySet());
    return change.possible
        ? edit.with(
            changed,
            "send " + names + " separately for each `" + key + "`",
            List.of(
                "Rows of "
                    + names
                    + " with different values of `"
                    + key
                    + "` no longer arrive together."))
        : Optional.empty();
  }

  private Declaration statement(Declaration statement) {
    return switch (statement) {
      case Declaration.Component component ->
          component.withBody(component.body().stream().map(this::statement).toList());
      case Declaration.Channel(var name, var columns, var rows, var mayRepeat, _, _, var span)
          when keys.containsKey(name) ->
          new Declaration.Channel(
              name, withKey(name, columns, rows), withoutKey(name, rows), mayRepeat, span);
      case Declaration.RuleStatement(Rule rule) ->
          new Declaration.RuleStatement(
              new Rule(
                  rule.kind(),
                  head(rule.head()),
                  rule.body().stream().map(this::item).toList(),
                  rule.span()));
      default -> statement;
    };
  }

  private Rule.Head head(Rule.Head head) {
    String name = head.relation();
    if (!keys.containsKey(name)) {
      return head;
    }
    if (head.rows().isEmpty()) {
      possible = false; // A message without rows has no key.
      return head;
    }
    return new Rule.Head(
        name,
        head.location(),
        withKey(name, head.arguments(), head.rows()),
        withoutKey(name, head.rows()),
        head.span());
  }

  private BodyItem item(BodyItem item) {
    if (!(item instanceof BodyItem.Literal read) || !keys.containsKey(read.relation())) {
      return item;
    }
    String name = read.relation();
    if (read.rows().isEmpty()) {
      return Names.literal(
          read, name, Names.appended(read.arguments(), new Term.Wildcard(read.span())));
    }
    return new BodyItem.Literal(
        read.negated(),
        read.fresh(),
        name,
        withKey(name, read.arguments(), read.rows()),
        withoutKey(name, read.rows()),
        read.span());
  }

  private <T> List<T> withKey(String channel, List<T> columns, List<T> rows) {
    return Names.appended(columns, rows.get(keys.getOrDefault(channel, 0)));
  }

  private <T> List<T> withoutKey(String channel, List<T> rows) {
    int key = keys.getOrDefault(channel, 0);
    List<T> others = new ArrayList<>(rows);
    others.remove(key);
    return others;
  }
}
