package dev.dedalus.analysis;

import dev.dedalus.placement.Computation;
import dev.dedalus.placement.ComputationText;
import dev.dedalus.placement.Key;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Searches for partition keys on which all rules of a part agree. The result is only a proposal,
 * which {@link KeyAgreement} checks.
 *
 * <p>Relations that rules join, directly or indirectly, form a group. The search picks one relation
 * of each group, and its key consists of every column that can be propagated to the whole group
 * ({@link CarriedKey}). If there is no such column, the search also uses computed keys and {@link
 * FunctionalDependencies}, and takes the first term that reaches the whole group. If that fails
 * too, it gives {@link KeylessEvents} an empty key, and starts again without them.
 */
public final class KeyInference {
  private static final int CANDIDATES_MAX = 64;
  private static final int LACKING_SHOWN = 3;

  private final Placement placement;
  private final Part part;
  private final EdbRelations edb;
  private final Map<String, List<String>> fixed;
  private final Set<String> bounds;
  private final Set<String> keyless;
  private final Supplier<FunctionalDependencies> dependencies;
  private final JoinedRelations plain;
  private Optional<JoinedRelations> depending = Optional.empty();
  private final SortedMap<String, Key> keys = new TreeMap<>();
  private Optional<Violation> obstacle = Optional.empty();

  private KeyInference(
      Placement placement,
      Part part,
      Map<String, List<String>> fixed,
      Set<String> keyless,
      Supplier<FunctionalDependencies> dependencies) {
    this.keyless = keyless;
    this.placement = placement;
    this.part = part;
    this.edb = EdbRelations.ofPartitions(placement, part);
    this.fixed = fixed;
    this.bounds = ForgetBounds.of(placement, part, fixed.keySet());
    this.dependencies = dependencies;
    this.plain = joined(FunctionalDependencies.NONE);
  }

  /**
   * Finds a key for each changing relation of a part, or the place where propagation fails. {@link
   * ForgetBounds} that must go to every partition get no key.
   *
   * @param fixed the keys that some relations must have, as text. The other keys are inferred.
   * @param dependencies called only if plain columns are not sufficient
   * @throws IllegalArgumentException if a fixed key names a relation or column that does not exist,
   *     or contradicts another fixed key
   */
  public static AnalysisResult<SortedMap<String, Key>> infer(
      Placement placement,
      Part part,
      Map<String, List<String>> fixed,
      Supplier<FunctionalDependencies> dependencies) {
    EdbRelations edb = EdbRelations.ofPartitions(placement, part);
    Set<String> stated =
        fixed.containsValue(List.of())
            ? KeylessEvents.of(placement, part, edb, name -> List.of().equals(fixed.get(name)))
            : Set.of();
    AnalysisResult<SortedMap<String, Key>> result =
        infer(placement, part, fixed, stated, dependencies);
    if (result instanceof AnalysisResult.Found<?>) {
      return result;
    }
    Set<String> possible =
        KeylessEvents.of(
            placement, part, edb, name -> fixed.getOrDefault(name, List.of()).isEmpty());
    return possible.equals(stated) ? result : infer(placement, part, fixed, possible, dependencies);
  }

  private static AnalysisResult<SortedMap<String, Key>> infer(
      Placement placement,
      Part part,
      Map<String, List<String>> fixed,
      Set<String> keyless,
      Supplier<FunctionalDependencies> dependencies) {
    Map<String, List<String>> others = new LinkedHashMap<>(fixed);
    others.keySet().removeAll(keyless);
    return new KeyInference(placement, part, others, keyless, dependencies).infer();
  }

  private AnalysisResult<SortedMap<String, Key>> infer() {
    keyless.forEach(event -> keys.put(event, new Key(List.of())));
    SequencedSet<String> names = plain.names();
    if (fixed.keySet().equals(names)) {
      fixed.keySet().forEach(relation -> keys.put(relation, new Key(start(relation))));
      bounds.forEach(this::keyOfBound);
      return new AnalysisResult.Found<>(Collections.unmodifiableSortedMap(keys));
    }
    for (String relation : fixed.keySet()) {
      if (!names.contains(relation)) {
        throw new IllegalArgumentException(
            "part `" + part.name() + "` neither reads nor derives `" + relation + "`");
      }
    }
    List<String> seeds = new ArrayList<>(fixed.keySet());
    names.stream().filter(edb::isArrival).forEach(seeds::add);
    seeds.addAll(names);
    for (String seed : seeds) {
      if (!keys.containsKey(seed)) {
        group(seed);
      }
      if (obstacle.isPresent()) {
        return new AnalysisResult.None<>(obstacle.get());
      }
    }
    bounds.forEach(this::keyOfBound);
    return new AnalysisResult.Found<>(Collections.unmodifiableSortedMap(keys));
  }

  private JoinedRelations joined(FunctionalDependencies known) {
    return new JoinedRelations(placement, part, edb, bounds, keyless, known);
  }

  private JoinedRelations depending() {
    JoinedRelations joined = depending.orElseGet(() -> joined(dependencies.get()));
    depending = Optional.of(joined);
    return joined;
  }

  /**
   * Gives a forget bound a key if all its readers compute the key of the rows to forget from its
   * columns, and in the same way.
   */
  private void keyOfBound(String bound) {
    Key found = null;
    for (CheckedRule rule : edb.idbRules()) {
      for (BodyItem.Literal literal : edb.changing(rule)) {
        if (literal.relation().equals(bound)) {
          Optional<Key> named = keyOfRows(rule, literal);
          if (named.isEmpty() || (found != null && !found.equals(named.get()))) {
            return;
          }
          found = named.get();
        }
      }
    }
    keys.put(bound, Objects.requireNonNull(found));
  }

  /** Expresses the key of a rule's head as a function of a literal's columns. */
  private Optional<Key> keyOfRows(CheckedRule rule, BodyItem.Literal literal) {
    Rule.Head head = rule.rule().head();
    RuleValues values = FunctionalDependencies.NONE.values(placement, part.component(), rule);
    Key key = Objects.requireNonNull(keys.get(head.relation()));
    return values.translate(key, values.head(), values.columns(literal));
  }

  /** Assigns keys to a relation and to all relations that rules join with it. */
  private void group(String seed) {
    List<Computation> start = start(seed);
    List<CarriedKey> tried = carried(seed, start, plain, false);
    List<CarriedKey> carried = whole(tried);
    boolean wanted = fixed.containsKey(seed);
    if (wanted && carried.size() < start.size()) {
      carried = whole(carried(seed, start, depending(), true));
    } else if (carried.isEmpty() && !start.isEmpty()) {
      carried = reaching(seed).map(Map.Entry::getValue).limit(1).toList();
    }
    if (carried.size() < (wanted ? start.size() : Math.min(1, start.size()))) {
      obstacle = leastLacking(seed, start);
      return;
    }
    keys.put(seed, new Key(List.of()));
    SequencedSet<String> members = new LinkedHashSet<>();
    carried.forEach(key -> members.addAll(key.terms().keySet()));
    for (String member : members) {
      List<Computation> terms =
          carried.stream()
              .flatMap(key -> Optional.ofNullable(key.terms().get(member)).stream())
              .toList();
      if (fixed.containsKey(member) && !terms.equals(start(member))) {
        throw new IllegalArgumentException(
            "the key of `" + member + "` does not follow from that of `" + seed + "`");
      }
      keys.put(member, new Key(terms));
    }
  }

  private static List<CarriedKey> carried(
      String seed, List<Computation> start, JoinedRelations joined, boolean computing) {
    return start.stream().map(term -> CarriedKey.from(seed, term, joined, computing)).toList();
  }

  /** The key terms that reached every relation of their group. */
  private static List<CarriedKey> whole(List<CarriedKey> tried) {
    return tried.stream().filter(key -> key.loss().isEmpty()).toList();
  }

  /**
   * Explains a failure by the column that the fewest relations lack. A tie goes to the column that
   * the most relations have.
   */
  private Optional<Violation> leastLacking(String seed, List<Computation> start) {
    return start.stream()
        .map(term -> CarriedKey.past(seed, term, depending()))
        .filter(key -> !key.lacking().isEmpty())
        .min(
            Comparator.<CarriedKey>comparingInt(key -> key.lacking().size())
                .thenComparingInt(key -> -key.terms().size()))
        .map(key -> lacking(seed, key));
  }

  private Violation lacking(String seed, CarriedKey key) {
    Violation first = key.lacking().getFirst().loss();
    if (!(key.terms().get(seed) instanceof Computation.Input(int column))) {
      return first;
    }
    String named =
        "`"
            + relation(seed).columns().get(column).name()
            + "` of `"
            + GeneratedNames.shown(seed)
            + "`";
    StringBuilder message = new StringBuilder();
    for (JoinedRelations.Atom atom : key.lacking().stream().limit(LACKING_SHOWN).toList()) {
      message
          .append(message.isEmpty() ? "" : "; ")
          .append(atom.loss().rule())
          .append(atom.isHead() ? " derives `" : " reads `")
          .append(GeneratedNames.shown(atom.relation()))
          .append(key.terms().containsKey(atom.relation()) ? "` without " : "`, which lacks ")
          .append(message.indexOf(named) < 0 ? named : "it");
    }
    return new Violation(
        first.condition(), first.rule(), first.text(), first.place(), message.toString());
  }

  /**
   * Lists alternatives to the keys that {@link #infer} prefers: all single terms that reach the
   * whole group of an arrival. Each entry is a relation and the term, as text, from which
   * propagation starts.
   */
  public static List<Map.Entry<String, String>> others(
      Placement placement, Part part, Supplier<FunctionalDependencies> dependencies) {
    KeyInference inference = new KeyInference(placement, part, Map.of(), Set.of(), dependencies);
    SequencedSet<Map.Entry<String, String>> found = new LinkedHashSet<>();
    for (String seed : inference.plain.names()) {
      if (inference.edb.isArrival(seed)) {
        inference
            .reaching(seed)
            .map(Map.Entry::getKey)
            .forEach(start ->
                found.add(
                    Map.entry(
                        start.getKey(),
                        ComputationText.print(
                            start.getValue(), inference.relation(start.getKey())))));
      }
    }
    return List.copyOf(found);
  }

  /**
   * The key terms that reach a whole group, each with the relation and term from which it started.
   * The candidates are all columns of the group, and the values that its rules compute.
   */
  private Stream<Map.Entry<Map.Entry<String, Computation>, CarriedKey>> reaching(String seed) {
    JoinedRelations joined = depending();
    SequencedSet<Map.Entry<String, Computation>> candidates = new LinkedHashSet<>();
    List<String> group = joined.joinedWith(seed);
    for (String relation : group) {
      for (int i = 0; i < relation(relation).arity(); i++) {
        candidates.add(Map.entry(relation, new Computation.Input(i)));
      }
    }
    for (String relation : group) {
      for (List<JoinedRelations.Atom> rule : joined.rulesOf(relation)) {
        for (JoinedRelations.Atom atom : rule) {
          for (int value : atom.values().computed()) {
            atom.values()
                .express(value, atom.columns())
                .filter(term -> term.size() > 1 && term.depends())
                .ifPresent(term -> candidates.add(Map.entry(atom.relation(), term)));
          }
        }
      }
    }
    return candidates.stream()
        .limit(CANDIDATES_MAX)
        .map(start ->
            Map.entry(start, CarriedKey.from(start.getKey(), start.getValue(), joined, true)))
        .filter(key -> key.getValue().loss().isEmpty());
  }

  private Relation relation(String name) {
    return placement.relation(part.component(), name).orElseThrow();
  }

  /**
   * The candidate terms of a relation's key: the fixed key if there is one, or else all columns.
   */
  private List<Computation> start(String name) {
    Relation relation = relation(name);
    List<String> names = relation.columns().stream().map(Relation.Column::name).toList();
    List<Computation> start = new ArrayList<>();
    List<String> wanted = fixed.get(name);
    for (String text : wanted == null ? names : wanted) {
      start.add(
          ComputationText.parse(text, relation, placement.program().functions())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "`" + name + "` has no column `" + text + "`; its columns are " + names)));
    }
    return start;
  }
}
