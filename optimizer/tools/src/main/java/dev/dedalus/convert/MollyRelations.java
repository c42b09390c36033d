package dev.dedalus.convert;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Term;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the relations of a program of Molly are: seen by the test alone, constant, or given by facts
 * at ticks.
 */
final class MollyRelations {
  private static final String PRE = "pre";
  private static final Set<String> TEST = Set.of(PRE, "post");
  static final String CRASH = "crash";

  private final List<Statement.Clause> clauses;
  private final Map<String, List<Statement.Clause>> rules = new LinkedHashMap<>();
  private final Map<String, List<Statement.Clause>> facts = new LinkedHashMap<>();
  private final Set<String> global = new LinkedHashSet<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private final Map<String, String> requests = new LinkedHashMap<>();

  MollyRelations(List<Statement.Clause> clauses, List<Statement.Clause> facts) {
    this.clauses = clauses;
    clauses.forEach(clause ->
        rules.computeIfAbsent(clause.head().relation(), name -> new ArrayList<>()).add(clause));
    facts.forEach(fact ->
        this.facts.computeIfAbsent(fact.head().relation(), name -> new ArrayList<>()).add(fact));
    global.addAll(TEST);
    global.add(CRASH);
    findGlobal();
  }

  /**
   * What leads to {@code pre} and {@code post}; all without them: then nobody says what matters.
   */
  private Set<String> needed() {
    if (!rules.containsKey(PRE)) {
      return Set.copyOf(rules.keySet());
    }
    Set<String> needed = new HashSet<>(TEST);
    Deque<String> open = new ArrayDeque<>(TEST);
    while (!open.isEmpty()) {
      for (Statement.Clause clause : rules.getOrDefault(open.remove(), List.of())) {
        for (Statement.Atom atom : atoms(clause)) {
          if (needed.add(atom.relation())) {
            open.add(atom.relation());
          }
        }
      }
    }
    return Collections.unmodifiableSet(needed);
  }

  /**
   * Relations that look at several nodes at once and that only the test reads: with them the test
   * says what must hold. Those that lead to nothing say nothing.
   */
  private void findGlobal() {
    Set<String> needed = needed();
    Map<String, Set<String>> readers = new HashMap<>();
    Map<String, Set<String>> read = new HashMap<>();
    for (Statement.Clause clause : clauses) {
      String head = clause.head().relation();
      for (Statement.Atom atom : atoms(clause)) {
        if (!head.equals(atom.relation())) {
          readers.computeIfAbsent(atom.relation(), name -> new HashSet<>()).add(head);
          read.computeIfAbsent(head, name -> new HashSet<>()).add(atom.relation());
        }
      }
    }
    Deque<String> open = new ArrayDeque<>(rules.keySet());
    while (!open.isEmpty()) {
      String relation = open.remove();
      if (needed.contains(relation)
          && rules.containsKey(relation)
          && !global.contains(relation)
          && isTested(readers.getOrDefault(relation, Set.of()), needed)
          && !isLocal(relation)) {
        global.add(relation);
        open.addAll(read.getOrDefault(relation, Set.of()));
        open.addAll(readers.getOrDefault(relation, Set.of()));
      }
    }
    rules.keySet().stream()
        .filter(relation -> !needed.contains(relation) && !isLocal(relation))
        .forEach(open::add);
    while (!open.isEmpty()) {
      String relation = open.remove();
      if (unread.add(relation)) {
        open.addAll(readers.getOrDefault(relation, Set.of()));
      }
    }
  }

  /** Whether there are readers that matter, and all of these are the test's. */
  private boolean isTested(Set<String> readers, Set<String> needed) {
    List<String> matter = readers.stream().filter(needed::contains).toList();
    return !matter.isEmpty() && global.containsAll(matter);
  }

  private boolean isLocal(String relation) {
    return rules.getOrDefault(relation, List.of()).stream().allMatch(this::isLocal);
  }

  private boolean isLocal(Statement.Clause clause) {
    if (clause.head().columns().isEmpty()) {
      return false;
    }
    Set<Term> places = new LinkedHashSet<>();
    if (!isSent(clause)) {
      places.add(clause.head().columns().getFirst());
    }
    for (Statement.Atom atom : atoms(clause)) {
      if (atom.columns().isEmpty()
          || atom.columns().getFirst() instanceof Term.Wildcard
          || atom.time().isPresent()
          || global.contains(atom.relation())) {
        return false;
      }
      places.add(atom.columns().getFirst());
    }
    return places.size() == 1;
  }

  static List<Statement.Atom> atoms(Statement.Clause clause) {
    List<Statement.Atom> atoms = new ArrayList<>();
    for (Statement.Item item : clause.body()) {
      if (item instanceof Statement.Atom atom) {
        atoms.add(atom);
      }
    }
    return atoms;
  }

  List<Statement.Clause> clauses() {
    return clauses;
  }

  /** The rules of one relation. */
  List<Statement.Clause> rules(String relation) {
    return rules.getOrDefault(relation, List.of());
  }

  /** Whether a rule belongs to the test. */
  boolean isGlobal(Statement.Clause clause) {
    return isGlobal(clause.head().relation());
  }

  /** Whether a relation looks at several nodes, or at one that does, and leads to nothing. */
  boolean isUnread(String relation) {
    return unread.contains(relation);
  }

  /** Whether only the test derives a relation. */
  boolean isGlobal(String relation) {
    return global.contains(relation);
  }

  /** Whether all rows of a relation are sent, and none is given. */
  boolean isMessage(String relation) {
    return facts(relation).isEmpty()
        && rules.getOrDefault(relation, List.of()).stream().allMatch(MollyRelations::isSent);
  }

  /** Whether what a rule derives is a message. */
  static boolean isSent(Statement.Clause clause) {
    return clause.head().time().map(Statement.Time::text).equals(Optional.of("async"));
  }

  /** Whether the only rule of a relation keeps it, and all its facts are there from the start. */
  boolean isConstant(String relation) {
    List<Statement.Clause> all = rules.getOrDefault(relation, List.of());
    return facts.containsKey(relation)
        && !relation.equals(CRASH)
        && facts(relation).stream().allMatch(fact -> tick(fact).equals("1"))
        && all.size() == 1
        && isKept(all.getFirst());
  }

  private static boolean isKept(Statement.Clause clause) {
    return clause.head().time().map(Statement.Time::text).equals(Optional.of("next"))
        && clause.body().size() == 1
        && clause.body().getFirst() instanceof Statement.Atom atom
        && !atom.negated()
        && atom.time().isEmpty()
        && atom.relation().equals(clause.head().relation())
        && atom.columns().equals(clause.head().columns())
        && atom.columns().stream().allMatch(Term.Variable.class::isInstance)
        && Set.copyOf(atom.columns()).size() == atom.columns().size();
  }

  List<String> constants() {
    return facts.keySet().stream().filter(this::isConstant).toList();
  }

  /** Relations whose facts come from outside. */
  List<String> requests() {
    return facts.keySet().stream()
        .filter(relation -> !isConstant(relation) && !relation.equals(CRASH))
        .toList();
  }

  /** Remembers the request by which a relation's facts come. */
  void called(String relation, String request) {
    requests.put(relation, request);
  }

  Optional<String> request(String relation) {
    return Optional.ofNullable(requests.get(relation));
  }

  List<Statement.Clause> facts(String relation) {
    return facts.getOrDefault(relation, List.of());
  }

  List<Statement.Clause> allFacts() {
    return facts.values().stream().flatMap(List::stream).toList();
  }

  static String tick(Statement.Clause fact) {
    return fact.head().time().map(Statement.Time::text).orElse("1");
  }

  /** All relations. */
  Set<String> names() {
    Set<String> names = new LinkedHashSet<>(rules.keySet());
    names.addAll(facts.keySet());
    clauses.forEach(clause -> atoms(clause).forEach(atom -> names.add(atom.relation())));
    return names;
  }

  /** All variables. */
  Set<String> variables() {
    Set<String> found = new LinkedHashSet<>();
    for (Statement.Clause clause : clauses) {
      found.addAll(Variables.of(clause.head().columns()));
      for (Statement.Item item : clause.body()) {
        switch (item) {
          case Statement.Atom atom -> found.addAll(Variables.of(atom.columns()));
          case Statement.Condition(BodyItem condition) -> found.addAll(Variables.of(condition));
        }
      }
    }
    return found;
  }

  /** The facts that say when nodes crash. */
  List<Statement.Clause> crashes() {
    return facts(CRASH);
  }

  /** The node that a fact or literal of {@code crash} is about. */
  static Term crashed(Statement.Atom crash) {
    return crash.columns().get(crash.columns().size() > 1 ? 1 : 0);
  }

  /** The rules of the test, in the order of the text; none without {@code pre}. */
  List<Statement.Clause> testRules() {
    return rules.containsKey(PRE) ? clauses.stream().filter(this::isGlobal).toList() : List.of();
  }
}
