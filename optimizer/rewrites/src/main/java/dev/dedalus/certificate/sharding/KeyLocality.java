package dev.dedalus.certificate.sharding;

import static dev.dedalus.certificate.sharding.AuthorRules.COMMAND;
import static dev.dedalus.certificate.sharding.AuthorRules.READ;
import static dev.dedalus.certificate.sharding.AuthorRules.literals;
import static dev.dedalus.certificate.sharding.SharedStateException.require;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Proves that each request of an expanded service uses only the rows of its own key. */
public final class KeyLocality {

  /** A request declares its id and {@code low} before its fields. */
  private static final int HEADER = 2;

  private final Map<String, Relation> relations;
  private final AuthorRules rules;

  /** The key columns of the sharded tables, and of the views that depend on them. */
  private final Map<String, SortedSet<Integer>> state = new HashMap<>();

  private KeyLocality(CheckedProgram program) throws SharedStateException {
    this.relations = program.components().getFirst().relations();
    this.rules = AuthorRules.of(program);
  }

  /** Whether the program has the form of an expansion, so that its sharding needs the proof. */
  public static boolean isRequired(CheckedProgram program) {
    if (program.components().size() != 1) {
      return false;
    }
    Set<String> names = program.components().getFirst().relations().keySet();
    return program.requests().stream()
        .anyMatch(one ->
            names.contains(COMMAND + one.relation()) || names.contains(READ + one.relation()));
  }

  /**
   * Proves it for such a program, whose requests declare {@code sharded by} or are reads from all
   * shards.
   *
   * @return the evidence that a plan must state, by claim
   */
  public static Map<String, List<String>> prove(CheckedProgram program)
      throws SharedStateException {
    KeyLocality proof = new KeyLocality(program);
    List<Declaration.Request> requests = program.source().declarations(Declaration.Request.class);
    if (requests.stream().anyMatch(one -> one.shardedBy().isEmpty())) {
      proof.omitKeylessReads(requests);
    }
    SortedSet<String> views = proof.views();
    SortedSet<String> events = new TreeSet<>();
    for (Map.Entry<String, Integer> trigger : proof.rules.triggers.entrySet()) {
      proof
          .events(trigger.getKey(), false, HEADER + trigger.getValue())
          .forEach(event -> events.add(trigger.getKey() + ": " + event));
    }
    for (Declaration.Request request : requests) {
      if (request.shardedBy().isPresent()) {
        proof.events(request).forEach(event -> events.add(request.name() + ": " + event));
      }
    }
    return Map.of("viewKeys", List.copyOf(views), "eventKeys", List.copyOf(events));
  }

  /** A read from all shards changes nothing. The views that only such reads use need no key. */
  private void omitKeylessReads(List<Declaration.Request> requests) throws SharedStateException {
    List<Rule> keyed = new ArrayList<>(rules.commands);
    for (Declaration.Request request : requests) {
      require(
          request.shardedBy().isPresent() || !relations.containsKey(COMMAND + request.name()),
          "the command `%s` has no key".formatted(request.name()));
      if (request.shardedBy().isPresent()) {
        keyed.addAll(firing(true, new HashMap<>(Map.of(READ + request.name(), new TreeSet<>()))));
      }
    }
    Set<String> used = new HashSet<>();
    while (used.addAll(
        keyed.stream()
            .flatMap(rule -> literals(rule).stream())
            .map(BodyItem.Literal::relation)
            .toList())) {
      keyed = rules.views.stream().filter(view -> used.contains(view.head().relation())).toList();
    }
    rules.views.removeIf(view -> !used.contains(view.head().relation()));
  }

  private List<Rule> firing(boolean isRead, Map<String, SortedSet<Integer>> keys) {
    return grow(
        isRead ? rules.reads : rules.commands,
        keys,
        rule ->
            causes(rule, isRead ? READ : COMMAND).stream()
                .allMatch(one -> keys.containsKey(one.relation())));
  }

  private SortedSet<String> views() throws SharedStateException {
    rules.tables.forEach((table, column) -> state.put(table, new TreeSet<>(Set.of(column))));
    List<Rule> dependent = grow(rules.views, state, rule -> !stateReads(rule).isEmpty());
    shrink(dependent, state, this::isLocal);
    Map<String, SortedSet<Integer>> views = new HashMap<>(state);
    views.keySet().removeAll(rules.tables.keySet());
    for (Rule rule : dependent) {
      String view = rule.head().relation();
      require(!columns(state, view).isEmpty(), "view `%s` has no key column".formatted(view));
    }
    return printed(views);
  }

  /** Whether a rule derives the rows with a value in this column from that key's rows alone. */
  private boolean isLocal(Rule rule, int column) {
    EqualTerms equal = new EqualTerms(rule, List.of(rule.head().arguments().get(column)));
    return stateReads(rule).stream().allMatch(literal -> hasKey(literal, equal))
        && AuthorRules.indexGroups(rule).stream()
            .allMatch(group -> group.stream().anyMatch(equal::isKey));
  }

  private SortedSet<String> events(Declaration.Request request) throws SharedStateException {
    boolean isRead = relations.containsKey(READ + request.name());
    String prefix = isRead ? READ : COMMAND;
    Relation decoded = relations.get(prefix + request.name());
    int fields = request.columns().size() - HEADER;
    int field = request.shardedBy().orElseThrow().indexIn(request.columns()) - HEADER;
    // The fields follow the client and the id, and those of a read also its number.
    int first = isRead ? 3 : 2;
    require(
        decoded != null
            && decoded.arity() == first + fields
            && field >= 0
            && isRead != relations.containsKey(COMMAND + request.name()),
        "`%s` is not decoded into its fields, as either a command or a read"
            .formatted(request.name()));

    return events(request.name(), isRead, first + field);
  }

  private SortedSet<String> events(String name, boolean isRead, int keyColumn)
      throws SharedStateException {
    String prefix = isRead ? READ : COMMAND;
    Map<String, SortedSet<Integer>> keys = new HashMap<>();
    keys.put(prefix + name, new TreeSet<>(Set.of(keyColumn)));
    List<Rule> firing = firing(isRead, keys);
    shrink(
        firing,
        keys,
        (rule, column) -> known(rule, prefix, keys).isKey(rule.head().arguments().get(column)));
    for (Rule rule : firing) {
      requireOwnRows(name, rule, known(rule, prefix, keys));
    }
    keys.keySet().removeIf(relation -> !relation.startsWith(prefix));
    return printed(keys);
  }

  private void requireOwnRows(String request, Rule rule, EqualTerms equal)
      throws SharedStateException {
    for (BodyItem.Literal literal : stateReads(rule)) {
      require(
          hasKey(literal, equal),
          "`%s` reads other keys in %s".formatted(request, Printer.print(literal)));
    }
    Rule.Head head = rule.head();
    for (String change : List.of(AuthorRules.WRITE, AuthorRules.DELETE)) {
      if (head.relation().startsWith(change)) {
        int column = rules.tables.getOrDefault(head.relation().substring(change.length()), -1);
        require(
            column >= 0
                && column < head.arguments().size()
                && equal.isKey(head.arguments().get(column)),
            "`%s` changes other keys in %s".formatted(request, Printer.print(head)));
      }
    }
  }

  private static List<BodyItem.Literal> causes(Rule rule, String prefix) {
    return literals(rule).stream()
        .filter(literal -> !literal.negated() && literal.relation().startsWith(prefix))
        .toList();
  }

  /** What a rule knows about the key from the events that it reads. */
  private static EqualTerms known(Rule rule, String prefix, Map<String, SortedSet<Integer>> keys) {
    List<Term> terms = new ArrayList<>();
    for (BodyItem.Literal cause : causes(rule, prefix)) {
      columns(keys, cause.relation()).forEach(column -> terms.add(cause.arguments().get(column)));
    }
    return new EqualTerms(rule, terms);
  }

  private List<BodyItem.Literal> stateReads(Rule rule) {
    return literals(rule).stream().filter(one -> state.containsKey(one.relation())).toList();
  }

  private boolean hasKey(BodyItem.Literal literal, EqualTerms equal) {
    return columns(state, literal.relation()).stream()
        .anyMatch(column -> equal.isKey(literal.arguments().get(column)));
  }

  /** Returns the rules that come to pass a test if all columns of their heads join the keys. */
  private static List<Rule> grow(
      List<Rule> rules, Map<String, SortedSet<Integer>> keys, Predicate<Rule> passes) {
    int before;
    do {
      before = keys.size();
      for (Rule rule : rules) {
        if (!keys.containsKey(rule.head().relation()) && passes.test(rule)) {
          SortedSet<Integer> all = new TreeSet<>();
          rule.head().arguments().forEach(_ -> all.add(all.size()));
          keys.put(rule.head().relation(), all);
        }
      }
    } while (keys.size() > before);
    return rules.stream().filter(passes).toList();
  }

  /** Removes key columns from the heads of these rules, until all remaining ones pass a test. */
  private static void shrink(
      List<Rule> rules, Map<String, SortedSet<Integer>> keys, BiPredicate<Rule, Integer> passes) {
    boolean shrunk;
    do {
      shrunk = false;
      for (Rule rule : rules) {
        SortedSet<Integer> columns = columns(keys, rule.head().relation());
        Set<Integer> failing = new HashSet<>(columns);
        failing.removeIf(column -> passes.test(rule, column));
        shrunk |= columns.removeAll(failing);
      }
    } while (shrunk);
  }

  private static SortedSet<Integer> columns(Map<String, SortedSet<Integer>> keys, String relation) {
    return keys.getOrDefault(relation, new TreeSet<>());
  }

  private static SortedSet<String> printed(Map<String, SortedSet<Integer>> keys) {
    SortedSet<String> printed = new TreeSet<>();
    keys.forEach((relation, columns) -> {
      StringJoiner text = new StringJoiner(", ", relation + "(", ")");
      columns.forEach(column -> text.add("#" + (column + 1)));
      if (!columns.isEmpty()) {
        printed.add(text.toString());
      }
    });
    return printed;
  }
}
