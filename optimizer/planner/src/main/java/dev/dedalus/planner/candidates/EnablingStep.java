package dev.dedalus.planner.candidates;

import dev.dedalus.analysis.EdbRelations;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A step that rewrites rules in place and gains little by itself, but makes other steps applicable.
 *
 * @param step a step of a normalizing rewrite
 * @param moves the sets of rule ids that may be worth moving afterwards; empty if the step itself
 *     may allow partitioning or reduce messages
 */
record EnablingStep(Step step, List<List<String>> moves) {
  private static final int GROUPS_MAX = 40;

  EnablingStep {
    moves = List.copyOf(moves);
  }

  /** Returns the enabling steps that may help a part. */
  static List<EnablingStep> of(Placement placement, Part part) {
    List<EnablingStep> found = new ArrayList<>();
    found.addAll(shared(part));
    found.addAll(named(placement, part));
    found.addAll(ofChannels(placement, part));
    found.addAll(inlined(placement, part));
    return found;
  }

  /** Sharing steps, which give rules that send the same message one common broadcast. */
  private static List<EnablingStep> shared(Part part) {
    SequencedMap<String, List<String>> senders = new LinkedHashMap<>();
    for (CheckedRule rule : part.rules()) {
      if (rule.rule().kind() == Rule.Kind.SEND && !rule.implied()) {
        senders
            .computeIfAbsent(rule.rule().head().relation(), none -> new ArrayList<>())
            .add(rule.id());
      }
    }
    return senders.values().stream()
        .filter(rules -> rules.size() > 1)
        .map(rules ->
            new EnablingStep(
                Step.changing("sharing", part.name(), rules), List.of(List.of(rules.getFirst()))))
        .toList();
  }

  /** Naming steps, which extract a join that several rules have in common. */
  private static List<EnablingStep> named(Placement placement, Part part) {
    EdbRelations edb = EdbRelations.of(placement, part);
    SequencedMap<List<String>, List<String>> joining = new LinkedHashMap<>();
    for (CheckedRule rule : part.rules()) {
      List<String> read =
          List.copyOf(
              new TreeSet<>(edb.changing(rule).stream().map(BodyItem.Literal::relation).toList()));
      for (int i = 0; i < read.size() && !rule.implied(); i++) {
        for (int j = 0; j < i; j++) {
          joining
              .computeIfAbsent(List.of(read.get(j), read.get(i)), none -> new ArrayList<>())
              .add(rule.id());
        }
      }
    }
    SequencedSet<List<String>> groups = new LinkedHashSet<>(joining.values());
    return groups.stream()
        .filter(rules -> rules.size() > 1)
        .limit(GROUPS_MAX)
        .map(rules -> {
          List<List<String>> moves = new ArrayList<>(List.of(rules));
          rules.forEach(rule -> moves.add(List.of(rule)));
          return new EnablingStep(Step.changing("naming", part.name(), rules), moves);
        })
        .toList();
  }

  /** Steps that drop a channel's unread columns, or give one sending rule its own channel. */
  private static List<EnablingStep> ofChannels(Placement placement, Part part) {
    List<EnablingStep> found = new ArrayList<>();
    for (Relation channel : placement.program().globals().values()) {
      if (channel.kind() != Relation.Kind.CHANNEL || !part.reads(channel.name())) {
        continue;
      }
      TreeMap<String, List<String>> needed = new TreeMap<>();
      needed.put(channel.name(), List.of());
      found.add(
          new EnablingStep(
              new Step("projection", part.name(), List.of(), Optional.empty(), needed, 1),
              List.of()));
      for (Part sender : placement.parts()) {
        sender.rules().stream()
            .filter(rule -> rule.rule().kind() == Rule.Kind.SEND)
            .filter(rule -> rule.rule().head().relation().equals(channel.name()))
            .map(rule -> Step.changing("splitting", sender.name(), rule.id()))
            .forEach(step -> {
              found.add(new EnablingStep(step, readers(part, channel.name())));
              // With a channel of their own, the messages can have their own partition key.
              found.add(new EnablingStep(step, List.of()));
            });
      }
    }
    return found;
  }

  private static List<List<String>> readers(Part part, String channel) {
    return part.rules().stream()
        .filter(rule -> rule.reads(channel))
        .map(rule -> List.of(rule.id()))
        .toList();
  }

  /**
   * Inlining steps, for relations that may lack the column by which the others can be partitioned.
   */
  static List<EnablingStep> inlined(Placement placement, Part part) {
    SequencedMap<String, List<String>> deriving = new LinkedHashMap<>();
    for (CheckedRule rule : part.rules()) {
      String head = rule.rule().head().relation();
      boolean local =
          rule.rule().kind() == Rule.Kind.NOW
              && !rule.implied()
              && placement
                  .relation(part.component(), head)
                  .filter(known -> known.table().isEmpty())
                  .isPresent();
      if (local) {
        deriving.computeIfAbsent(head, none -> new ArrayList<>()).add(rule.id());
      }
    }
    return deriving.values().stream()
        .limit(GROUPS_MAX)
        .map(rules -> new EnablingStep(Step.changing("inlining", part.name(), rules), List.of()))
        .toList();
  }
}
