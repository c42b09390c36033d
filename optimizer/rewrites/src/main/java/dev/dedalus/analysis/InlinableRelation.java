package dev.dedalus.analysis;

import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A relation that can be inlined. All rules that derive or read it are in one part, and a reader
 * keeps its meaning when the deriving bodies replace the relation.
 *
 * <p>Each row is a projection of the variables that a body binds, and only the row's presence
 * matters. No rule negates the relation, aggregates it, tests when a row appeared, or retains it.
 *
 * @param relation the relation's name
 * @param rules the rules that derive it, in order
 * @param readers the rules that read it, each once, in order
 */
public record InlinableRelation(
    String relation, List<CheckedRule> rules, List<CheckedRule> readers) {
  /** The maximum number of rules that may replace the readers. */
  public static final int VARIANTS_MAX = 64;

  private static final String CONDITION = "inline";

  public InlinableRelation {
    rules = List.copyOf(rules);
    readers = List.copyOf(readers);
  }

  /**
   * Checks whether a relation can be inlined.
   *
   * @param rules rules of the part, the first of which derives the relation
   */
  public static AnalysisResult<InlinableRelation> of(
      Placement placement, Part part, List<CheckedRule> rules) {
    String relation = rules.getFirst().rule().head().relation();
    return new Search(placement, part, relation, rules).result();
  }

  private static final class Search {
    private final Placement placement;
    private final Part part;
    private final String relation;
    private final List<CheckedRule> rules;

    Search(Placement placement, Part part, String relation, List<CheckedRule> rules) {
      this.placement = placement;
      this.part = part;
      this.relation = relation;
      this.rules = rules;
    }

    AnalysisResult<InlinableRelation> result() {
      Optional<Violation> violation = ofRules();
      if (violation.isPresent()) {
        return new AnalysisResult.None<>(violation.get());
      }
      List<CheckedRule> readers = new ArrayList<>();
      for (CheckedRule rule : part.rules()) {
        List<BodyItem.Literal> reads =
            rule.literals().stream()
                .filter(read -> GeneratedNames.shown(read.relation()).equals(relation))
                .toList();
        if (!reads.isEmpty()) {
          violation = ofReader(rule, reads);
          if (violation.isPresent()) {
            return new AnalysisResult.None<>(violation.get());
          }
          readers.add(rule);
        }
      }
      if (readers.isEmpty()) {
        return none(rules.getFirst(), "no rule of the part reads `" + relation + "`");
      }
      if (readers.size() * rules.size() > VARIANTS_MAX) {
        String message =
            (readers.size() * rules.size())
                + " rules would result from inlining, but the limit is ";
        return none(rules.getFirst(), message + VARIANTS_MAX);
      }
      return new AnalysisResult.Found<>(new InlinableRelation(relation, rules, readers));
    }

    private AnalysisResult<InlinableRelation> none(CheckedRule rule, String message) {
      return new AnalysisResult.None<>(Violation.ofHead(CONDITION, rule, message));
    }

    private static Optional<Violation> refused(CheckedRule rule, String message) {
      return Optional.of(Violation.ofHead(CONDITION, rule, message));
    }

    private Optional<Violation> ofRules() {
      for (CheckedRule rule : rules) {
        Rule.Head head = rule.rule().head();
        boolean plain =
            rule.rule().kind() == Rule.Kind.NOW
                && head.relation().equals(relation)
                && rule.shown().head().relation().equals(relation)
                && rule.shown().kind() == Rule.Kind.NOW
                && rule.generatingStep() == 0;
        if (!plain || !isLocal()) {
          return refused(
              rule, rule.id() + " does not derive a plain relation that is local to this part");
        }
        if (!isRow(rule.rule())) {
          String message =
              rule.id()
                  + " computes values in its head,"
                  + " but inlining needs distinct variables from the body";
          return refused(rule, message);
        }
      }
      for (CheckedRule rule : part.rules()) {
        if (!rules.contains(rule)
            && GeneratedNames.shown(rule.rule().head().relation()).equals(relation)) {
          return refused(rule, rule.id() + " derives `" + relation + "`, too");
        }
      }
      for (Part other : placement.partsOf(part.component())) {
        for (CheckedRule rule : other.rules()) {
          if (!other.equals(part) && (mentions(rule) || derives(rule))) {
            return refused(rule, "part \"" + other.name() + "\" has `" + relation + "`, too");
          }
        }
      }
      return ofRecursion();
    }

    private boolean isLocal() {
      return placement
          .relation(part.component(), relation)
          .filter(known -> known.kind() == Relation.Kind.LOCAL && known.table().isEmpty())
          .isPresent();
    }

    /** Whether the head consists of distinct variables, each a column of a positive literal. */
    private boolean isRow(Rule rule) {
      Set<Term> columns = new HashSet<>();
      for (BodyItem item : rule.body()) {
        if (item instanceof BodyItem.Literal literal
            && !literal.negated()
            && !placement.program().functions().containsKey(literal.relation())) {
          literal.arguments().stream()
              .filter(Term.Variable.class::isInstance)
              .forEach(columns::add);
        }
      }
      return columns.containsAll(rule.head().arguments())
          && Set.copyOf(rule.head().arguments()).size() == rule.head().arguments().size();
    }

    private boolean mentions(CheckedRule rule) {
      return rule.literals().stream()
          .anyMatch(read -> GeneratedNames.shown(read.relation()).equals(relation));
    }

    private boolean derives(CheckedRule rule) {
      return GeneratedNames.shown(rule.rule().head().relation()).equals(relation);
    }

    /** Checks that the relation does not depend on itself through {@code :-} rules. */
    private Optional<Violation> ofRecursion() {
      Set<String> following = new TreeSet<>(Set.of(relation));
      int before;
      do {
        before = following.size();
        for (CheckedRule rule : part.rules()) {
          if (rule.rule().kind() == Rule.Kind.NOW
              && rule.literals().stream().anyMatch(read -> following.contains(read.relation()))) {
            following.add(rule.rule().head().relation());
          }
        }
      } while (following.size() > before);
      for (CheckedRule rule : rules) {
        for (BodyItem.Literal read : rule.literals()) {
          if (following.contains(read.relation())) {
            String message = "`" + relation + "` is recursive";
            return Optional.of(Violation.of(CONDITION, rule, read, message));
          }
        }
      }
      return Optional.empty();
    }

    private Optional<Violation> ofReader(CheckedRule rule, List<BodyItem.Literal> reads) {
      BodyItem.Literal read = reads.getFirst();
      Rule.Head head = rule.rule().head();
      String problem = "";
      if (reads.size() > 1) {
        problem = rule.id() + " reads the relation twice";
      } else if (read.negated()) {
        problem = rule.id() + " negates the relation";
      } else if (!read.relation().equals(relation)) {
        problem = rule.id() + " reads the relation with `new`";
      } else if (TermTree.all(head.arguments()).stream()
          .anyMatch(Term.Aggregate.class::isInstance)) {
        problem =
            rule.id() + " counts the rows of the relation, and inlining could change the count";
      } else if (rule.implied()
          || rule.generatingStep() > 0
          || !rule.shown().kind().isWritten()
          || !rule.shown().head().rows().isEmpty()
          || !rule.shown().head().relation().equals(head.relation())) {
        problem = rule.id() + " is not a plain rule of the program that derives one row at a time";
      } else if (!read.arguments().stream().allMatch(Search::isPlain)) {
        problem = rule.id() + " destructures the columns of the relation";
      }
      return problem.isEmpty()
          ? Optional.empty()
          : Optional.of(Violation.of(CONDITION, rule, read, problem));
    }

    private static boolean isPlain(Term term) {
      return term instanceof Term.Variable || term instanceof Term.Wildcard;
    }
  }
}
