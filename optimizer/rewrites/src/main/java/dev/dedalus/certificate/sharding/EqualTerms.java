package dev.dedalus.certificate.sharding;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The classes of terms that have one value in every match of a rule, one of which is the key. */
final class EqualTerms {

  /** A node of a union-find forest. A root has a constant, or elements, or neither. */
  private static final class Node {
    @Nullable Node parent;
    boolean isConstant;
    List<Node> elements = List.of();

    Node root() {
      Node root = this;
      while (root.parent != null) {
        root = root.parent;
      }
      return root;
    }
  }

  private final Node key = new Node();
  private final Map<String, Node> variables = new HashMap<>();
  private final Map<Value, Node> constants = new HashMap<>();
  private boolean contradictory;

  /** Merges the sides of the rule's equations, and the given terms with the key. */
  EqualTerms(Rule rule, List<Term> keys) {
    keys.forEach(term -> merge(key, node(term)));
    for (BodyItem item : rule.body()) {
      switch (item) {
        case BodyItem.Comparison(var comparator, Term left, Term right, _)
            when comparator == BodyItem.Comparator.EQUAL ->
            merge(node(left), node(right));
        case BodyItem.Binding(Term left, Term right, _) -> merge(node(left), node(right));
        default -> {}
      }
    }
  }

  /** Whether the term is the key in every match. That is true of any term if there is no match. */
  boolean isKey(Term term) {
    return contradictory || areEqual(key, node(term));
  }

  private static boolean areEqual(Node one, Node other) {
    List<Node> left = one.root().elements;
    List<Node> right = other.root().elements;
    return one.root().equals(other.root())
        || (!left.isEmpty()
            && left.size() == right.size()
            && IntStream.range(0, left.size()).allMatch(i -> areEqual(left.get(i), right.get(i))));
  }

  private void merge(Node one, Node other) {
    Node kept = one.root();
    Node merged = other.root();
    if (kept.equals(merged)) {
      return;
    }
    merged.parent = kept;
    contradictory |= kept.isConstant && merged.isConstant;
    kept.isConstant |= merged.isConstant;
    List<Node> elements = kept.elements;
    if (elements.isEmpty()) {
      kept.elements = merged.elements;
    } else if (elements.size() == merged.elements.size()) {
      for (int i = 0; i < elements.size(); i++) {
        merge(elements.get(i), merged.elements.get(i));
      }
    }
  }

  /** Any other kind of term gets a new node each time, so it equals nothing. */
  private Node node(Term term) {
    if (term instanceof Term.Variable(String name, _)) {
      return variables.computeIfAbsent(name, _ -> new Node());
    } else if (term instanceof Term.Constant(Value value, _)) {
      return node(value);
    } else if (term instanceof Term.Named(_, Value value, _)) {
      return node(value);
    }
    Node node = new Node();
    if (term instanceof Term.Tuple(List<Term> elements, _)) {
      node.elements = elements.stream().map(this::node).toList();
    }
    return node;
  }

  private Node node(Value value) {
    Node node = new Node();
    if (value instanceof Value.TupleValue tuple) {
      node.elements = tuple.elements().stream().map(this::node).toList();
      return node;
    }
    node.isConstant = true;
    return constants.computeIfAbsent(value, _ -> node);
  }
}
