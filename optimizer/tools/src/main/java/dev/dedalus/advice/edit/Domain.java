package dev.dedalus.advice.edit;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A class of columns and variables between which values flow, as a node of a union-find structure.
 */
final class Domain {
  /** The origins and uses of a domain's values. */
  enum Mark {
    /** Clients choose the values. */
    FIELD,
    CLIENT,
    REQUEST_ID,
    /** A table of one integer holds a value. */
    COUNTER,
    /** The values are computed from {@code index()}. */
    INDEXED,
    /** Rules compute with the values, or order them. */
    NUMERIC,
    /** A rule compares a value with a constant. */
    BOUNDED
  }

  private final Set<Mark> marks = EnumSet.noneOf(Mark.class);

  /** The elements of a tuple or set, or the arguments of a function's result. */
  private final Map<String, Domain> parts = new TreeMap<>();

  private @Nullable Domain parent;

  private Domain root() {
    Domain root = this;
    while (root.parent != null) {
      root = root.parent;
    }
    return root;
  }

  void merge(Domain other) {
    Domain kept = root();
    Domain merged = other.root();
    if (!kept.equals(merged)) {
      merged.parent = kept;
      kept.marks.addAll(merged.marks);
      merged.parts.forEach((name, part) -> {
        Domain known = root().parts.putIfAbsent(name, part);
        if (known != null) {
          known.merge(part);
        }
      });
    }
  }

  Domain part(String name) {
    return root().parts.computeIfAbsent(name, _ -> new Domain());
  }

  void mark(Mark mark) {
    root().marks.add(mark);
  }

  boolean is(Mark mark) {
    return root().marks.contains(mark);
  }

  boolean is(Domain other) {
    return root().equals(other.root());
  }

  /** Whether a value names one request: its id, or the number that a counter has given it. */
  boolean identifiesRequest() {
    return is(Mark.REQUEST_ID) || (is(Mark.COUNTER) && is(Mark.INDEXED));
  }

  /** Whether this domain or a part of it, at any depth, satisfies a condition. */
  boolean contains(Predicate<Domain> condition) {
    return contains(condition, new HashSet<>());
  }

  private boolean contains(Predicate<Domain> condition, Set<Domain> seen) {
    return seen.add(root())
        && (condition.test(this)
            || root().parts.values().stream().anyMatch(part -> part.contains(condition, seen)));
  }
}
