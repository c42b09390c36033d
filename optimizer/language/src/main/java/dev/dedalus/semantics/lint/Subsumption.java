package dev.dedalus.semantics.lint;

import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Decides by pattern matching whether one rule derives everything that another one derives. */
final class Subsumption {
  /** The items that all questions together may compare. After that, the answer is no. */
  private static final int COMPARISONS_MAX = 100_000;

  private static final Term ANY = new Term.Wildcard(Span.NONE);

  private int comparisons;

  boolean holds(Rule general, Rule special) {
    Map<String, Term> bound = new HashMap<>();
    return comparisons++ < COMPARISONS_MAX
        && match(TermTree.of(general.head()), TermTree.of(special.head()), bound)
        && follows(general.body(), special.body(), bound);
  }

  private boolean follows(List<BodyItem> wanted, List<BodyItem> given, Map<String, Term> bound) {
    if (wanted.isEmpty()) {
      return true;
    }
    BodyItem first = wanted.getFirst();
    for (BodyItem item : given) {
      Map<String, Term> extended = new HashMap<>(bound);
      if (comparisons++ < COMPARISONS_MAX
          && shape(first).equals(shape(item))
          && match(TermTree.of(first), TermTree.of(item), extended)
          && follows(wanted.subList(1, wanted.size()), given, extended)) {
        return true;
      }
    }
    return false;
  }

  /** A wildcard makes a negation stronger, so there it matches only another wildcard. */
  private static BodyItem shape(BodyItem item) {
    boolean isNegated = item instanceof BodyItem.Literal literal && literal.negated();
    return TermTree.replace(
        item, term -> isNegated && !term.equals(ANY) ? new Term.Variable("x", Span.NONE) : ANY);
  }

  private static boolean match(List<Term> patterns, List<Term> terms, Map<String, Term> bound) {
    return patterns.size() == terms.size()
        && IntStream.range(0, terms.size())
            .allMatch(i -> match(patterns.get(i), terms.get(i), bound));
  }

  private static boolean match(Term pattern, Term term, Map<String, Term> bound) {
    return switch (pattern) {
      case Term.Wildcard _ -> true;
      case Term.Aggregate _ -> false;
      case Term.Variable(String name, _) -> {
        Term earlier = bound.putIfAbsent(name, term);
        yield earlier == null || (earlier.equals(term) && !term.equals(ANY));
      }
      default ->
          TermTree.replaceChildren(pattern, _ -> ANY)
                  .equals(TermTree.replaceChildren(term, _ -> ANY))
              && match(TermTree.children(pattern), TermTree.children(term), bound);
    };
  }
}
