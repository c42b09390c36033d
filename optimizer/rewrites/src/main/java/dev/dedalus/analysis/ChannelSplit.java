package dev.dedalus.analysis;

import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The precondition of {@code splitting}, which gives the messages of some rules their own channel
 * (docs/internals/rewrites.md#splitting).
 *
 * <ul>
 *   <li>No message can belong to both channels: the head of each named rule and the head of each
 *       other sender have different constants in some column.
 *   <li>Each reader can be rewritten. A literal whose constants exclude one channel reads the
 *       other. A negated literal that can match both channels negates both. A positive literal that
 *       can match both turns its rule into one rule for each channel. Two rules are equivalent to
 *       the original only if it has a single such literal and no aggregate, because neither of them
 *       sees the messages of both channels.
 * </ul>
 *
 * @param rules all rules that send or read the channel
 * @param others the senders that keep the original channel
 */
public record ChannelSplit(ChannelRules rules, List<CheckedRule> others) {
  private static final String CONDITION = "split";

  public ChannelSplit {
    others = List.copyOf(others);
  }

  /**
   * Checks all senders and readers of a channel.
   *
   * @param own the senders that get the new channel, all from one part
   */
  public static AnalysisResult<ChannelSplit> of(
      Placement placement, Relation channel, List<CheckedRule> own) {
    ChannelRules rules = ChannelRules.of(placement, channel);
    List<CheckedRule> others =
        rules.senders().stream().filter(rule -> !own.contains(rule)).toList();
    ChannelSplit split = new ChannelSplit(rules, others);
    Optional<Violation> violation = split.violation(own);
    return violation.isPresent()
        ? new AnalysisResult.None<>(violation.get())
        : new AnalysisResult.Found<>(split);
  }

  private Optional<Violation> violation(List<CheckedRule> own) {
    if (others.isEmpty()) {
      String message = "no other rule sends `" + rules.channel().name() + "`";
      return Optional.of(Violation.ofHead(CONDITION, own.getFirst(), message));
    }
    for (CheckedRule rule : own) {
      for (CheckedRule other : others) {
        if (!isApart(rule.rule().head().arguments(), other.rule().head().arguments())) {
          String message = other.id() + " may send the same messages as " + rule.id();
          return Optional.of(Violation.ofHead(CONDITION, other, message));
        }
      }
    }
    for (CheckedRule rule : rules.senders()) {
      if (!isPlain(rule)) {
        String message = rule.id() + " sends messages with several rows";
        return Optional.of(Violation.ofHead(CONDITION, rule, message));
      }
    }
    for (CheckedRule rule : rules.readers()) {
      Optional<Violation> found = ofReader(rule, own);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Violation> ofReader(CheckedRule rule, List<CheckedRule> own) {
    if (rule.implied() || !rule.rule().kind().isWritten() || !isPlain(rule)) {
      String message =
          rule.id()
              + " reads the channel for a declaration,"
              + " with `new`, or as a message with several rows";
      return Optional.of(Violation.ofHead(CONDITION, rule, message));
    }
    List<BodyItem.Literal> both =
        rules.literals(rule.rule()).stream()
            .filter(read -> !read.negated() && mayBe(read, own) && mayBe(read, others))
            .toList();
    boolean counts =
        TermTree.all(rule.rule().head().arguments()).stream()
            .anyMatch(Term.Aggregate.class::isInstance);
    if (both.size() > 1 || (counts && !both.isEmpty())) {
      String message = rule.id() + " joins or counts messages of both kinds";
      return Optional.of(Violation.of(CONDITION, rule, both.getFirst(), message));
    }
    return Optional.empty();
  }

  private boolean isPlain(CheckedRule rule) {
    return rules.isAsWritten(rule)
        && rules.literals(rule.rule()).stream()
            .noneMatch(read -> read.fresh() || !read.rows().isEmpty());
  }

  /** Whether a literal may match a message that one of the given rules sends. */
  public static boolean mayBe(BodyItem.Literal read, List<CheckedRule> senders) {
    return senders.stream()
        .anyMatch(rule -> !isApart(read.arguments(), rule.rule().head().arguments()));
  }

  /** Whether two lists of terms have different constants in some column. */
  private static boolean isApart(List<Term> terms, List<Term> others) {
    return IntStream.range(0, terms.size())
        .anyMatch(i -> {
          Optional<Value> one = constant(terms.get(i));
          Optional<Value> other = constant(others.get(i));
          return one.isPresent() && other.isPresent() && !one.equals(other);
        });
  }

  private static Optional<Value> constant(Term term) {
    return switch (term) {
      case Term.Constant(var value, _) -> Optional.of(value);
      case Term.Named(_, var value, _) -> Optional.of(value);
      case Term.Variable _,
          Term.Wildcard _,
          Term.Tuple _,
          Term.Arithmetic _,
          Term.Extremum _,
          Term.Call _,
          Term.Aggregate _ ->
          Optional.empty();
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }
}
