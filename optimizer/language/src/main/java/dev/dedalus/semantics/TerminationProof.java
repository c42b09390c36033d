package dev.dedalus.semantics;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Proves that a cycle of rules terminates although it computes a new value in each iteration:
 *
 * <pre>
 * left(n - 1) :+ left(n), n > 0.
 * at(i + 1, last) :+ at(i, last), i < last.
 * </pre>
 *
 * The proof looks for a counter that every rule of the cycle passes on. No rule may move the
 * counter away from a bound. Every path around the cycle must contain a rule that moves the counter
 * towards the bound, and a rule that compares the counter with the bound. The bound is a constant,
 * or another column that all rules pass on unchanged. Each row therefore leads to finitely many
 * rows.
 *
 * <p>Each rule reads only one row of the cycle and negates none. Rows that recur therefore lead to
 * the same rows again, and the node becomes idle. The counter cannot overflow, because the amount
 * added between two comparisons is far less than the distance from a bound to the end of the
 * integer range.
 */
public final class TerminationProof {
  /** The size limit of a cycle, which exists because the proof tries all pairs of columns. */
  static final int MOST_RULES = 100;

  private final List<Link> links;

  private TerminationProof(List<Link> links) {
    this.links = links;
  }

  /** A rule, its only literal that reads the cycle, and its arithmetic constraints. */
  private record Link(Rule rule, BodyItem.Literal read, NumericConstraints numbers) {
    String from() {
      return read.relation();
    }

    String to() {
      return rule.head().relation();
    }

    /** Whether the row stays as it is. */
    boolean copies() {
      return from().equals(to()) && rule.head().arguments().equals(read.arguments());
    }

    /** The variable in a column of the row that is read. */
    Optional<String> variable(int column) {
      return read.arguments().get(column) instanceof Term.Variable variable
          ? Optional.of(variable.name())
          : Optional.empty();
    }

    /** The offset of a head column from a column of the row that the rule reads. */
    Optional<Long> moves(int column, int target) {
      return variable(column)
          .flatMap(name -> numbers.move(name, rule.head().arguments().get(target)));
    }
  }

  /**
   * Whether a cycle provably terminates.
   *
   * @param cycle all rules that both read and derive a relation of the cycle
   * @param within tests whether a relation belongs to the cycle
   */
  public static boolean isProven(List<Rule> cycle, Predicate<String> within) {
    if (cycle.size() > MOST_RULES) {
      return false;
    }
    List<Link> links = new ArrayList<>();
    for (Rule rule : cycle) {
      Optional<Link> link = link(rule, within);
      if (link.isEmpty()) {
        return false;
      }
      if (!link.get().copies()) {
        links.add(link.get());
      }
    }
    return links.isEmpty() || new TerminationProof(links).ends();
  }

  private static Optional<Link> link(Rule rule, Predicate<String> within) {
    List<BodyItem.Literal> read = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal && within.test(literal.relation())) {
        read.add(literal);
      }
    }
    boolean plain =
        read.size() == 1
            && !read.getFirst().negated()
            && !read.getFirst().fresh()
            && TermTree.all(rule.head().arguments()).stream()
                .noneMatch(Term.Aggregate.class::isInstance);
    return plain
        ? Optional.of(
            new Link(rule, read.getFirst(), new NumericConstraints(rule, read.getFirst())))
        : Optional.empty();
  }

  private boolean ends() {
    int columns = links.getFirst().read().arguments().size();
    List<Map<String, Integer>> numbers = new ArrayList<>();
    for (int column = 0; column < columns; column++) {
      handedOn(column).ifPresent(numbers::add);
    }
    for (Map<String, Integer> number : numbers) {
      for (int direction : new int[] {-1, 1}) {
        if (movesTo(direction, number)
            && (meetsConstant(direction, number)
                || numbers.stream().anyMatch(limit -> meets(direction, number, limit)))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Traces a counter from a column of the first relation to its column in each relation. */
  private Optional<Map<String, Integer>> handedOn(int first) {
    Map<String, Integer> columns = new HashMap<>();
    columns.put(links.getFirst().from(), first);
    for (boolean more = true; more; ) {
      more = false;
      for (Link link : links) {
        Integer column = columns.get(link.from());
        for (int i = 0; column != null && i < link.rule().head().arguments().size(); i++) {
          if (!columns.containsKey(link.to()) && link.moves(column, i).isPresent()) {
            columns.put(link.to(), i);
            more = true;
          }
        }
      }
    }
    boolean all =
        links.stream()
            .allMatch(link ->
                columns.containsKey(link.from())
                    && columns.containsKey(link.to())
                    && link.moves(columns.get(link.from()), columns.get(link.to())).isPresent());
    return all ? Optional.of(columns) : Optional.empty();
  }

  private static long move(Link link, Map<String, Integer> number) {
    return link.moves(number.getOrDefault(link.from(), 0), number.getOrDefault(link.to(), 0))
        .orElse(0L);
  }

  private static String variable(Link link, Map<String, Integer> number) {
    return link.variable(number.getOrDefault(link.from(), 0)).orElse("");
  }

  private boolean movesTo(int direction, Map<String, Integer> number) {
    return links.stream().allMatch(link -> move(link, number) * direction >= 0)
        && !isCyclic(links.stream().filter(link -> move(link, number) == 0).toList());
  }

  private boolean meetsConstant(int direction, Map<String, Integer> number) {
    return !isCyclic(
        links.stream()
            .filter(link -> link.numbers().bound(variable(link, number), direction).isEmpty())
            .toList());
  }

  /**
   * Whether the counter stops at a limit in another column, which never changes. The limit may be
   * the last integer, so only steps of one are sure not to pass it. Either each step is guarded by
   * the comparison, or the whole cycle has a single step.
   */
  private boolean meets(int direction, Map<String, Integer> number, Map<String, Integer> limit) {
    List<Link> open = new ArrayList<>();
    long way = 0;
    boolean asked = true;
    for (Link link : links) {
      long moves = Math.abs(move(link, number));
      boolean asks =
          link.numbers().isBefore(variable(link, number), variable(link, limit), direction);
      if (!asks) {
        open.add(link);
      }
      way += moves;
      asked &= moves == 0 || (moves == 1 && asks);
      if (move(link, limit) != 0) {
        return false;
      }
    }
    return (asked || way == 1) && !isCyclic(open);
  }

  /** Whether the given rules form a cycle. */
  private static boolean isCyclic(List<Link> some) {
    List<Link> left = new ArrayList<>(some);
    while (!left.isEmpty()) {
      Set<String> sources = new HashSet<>();
      left.forEach(link -> sources.add(link.from()));
      if (!left.removeIf(link -> !sources.contains(link.to()))) {
        return true;
      }
    }
    return false;
  }
}
