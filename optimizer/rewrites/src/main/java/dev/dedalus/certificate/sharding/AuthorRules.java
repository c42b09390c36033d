package dev.dedalus.certificate.sharding;

import static dev.dedalus.certificate.sharding.SharedStateException.require;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The author's tables and rules within an expansion. Reading them checks that these rules read
 * nothing but each other, the tables, constants and the fields of their request.
 */
final class AuthorRules {

  static final String COMMAND = "raft::command::";
  static final String READ = "raft::read::";
  static final String WRITE = "raft::write::";
  static final String DELETE = "raft::delete::";

  private static final String GENERATED = "raft::";
  private static final String TRIGGER = "raft::trigger::";

  /** These only decide when a router repeats a waiting request. */
  private static final Set<String> ALARMS = Set.of("raft::alarm_at", "raft::read_alarm_at");

  private static final String READER = "raft::reader";
  private static final Set<String> COMMAND_FIELDS = Set.of("raft::now", "raft::revision");
  private static final Set<String> READ_FIELDS = Set.of("raft::time", READER);

  /** The key column of each sharded table. */
  final Map<String, Integer> tables = new HashMap<>();

  /** The key field of each channel and each table of timers. */
  final Map<String, Integer> triggers = new TreeMap<>();

  final List<Rule> views = new ArrayList<>();
  final List<Rule> commands = new ArrayList<>();
  final List<Rule> reads = new ArrayList<>();

  private final CheckedProgram program;
  private final Component component;
  private final Set<String> tableNames = new HashSet<>();
  private final Set<String> viewNames = new HashSet<>();

  /** The relations into which the protocol decodes the requests. */
  private final Set<String> decoded = new HashSet<>();

  private AuthorRules(CheckedProgram program) {
    this.program = program;
    this.component = program.components().getFirst();
  }

  static AuthorRules of(CheckedProgram program) throws SharedStateException {
    AuthorRules rules = new AuthorRules(program);
    rules.collectNames();
    for (Declaration declaration : program.source().declarations()) {
      if (declaration instanceof Declaration.Component written) {
        for (Declaration statement : written.body()) {
          if (statement instanceof Declaration.Table table) {
            rules.add(table);
          }
        }
      }
    }
    for (CheckedRule rule : rules.component.rules()) {
      if (!rule.implied()) {
        rules.add(rule.shown());
      }
    }
    return rules;
  }

  static List<BodyItem.Literal> literals(Rule rule) {
    List<BodyItem.Literal> literals = new ArrayList<>();
    for (BodyItem item : rule.body()) {
      if (item instanceof BodyItem.Literal literal) {
        literals.add(literal);
      }
    }
    return literals;
  }

  /** Returns what follows the semicolon of each {@code index} in a rule's head. */
  static List<List<Term>> indexGroups(Rule rule) {
    List<List<Term>> groups = new ArrayList<>();
    for (Term column : rule.head().arguments()) {
      if (column instanceof Term.Aggregate(var kind, _, List<Term> group, _)
          && kind == Term.AggregateKind.INDEX) {
        groups.add(group);
      }
    }
    return groups;
  }

  private void collectNames() {
    for (Relation relation : component.relations().values()) {
      boolean ofProtocol =
          relation.name().startsWith(GENERATED) || Relation.isReadByRuntime(relation.name());
      if (relation.kind() == Relation.Kind.LOCAL && !ofProtocol) {
        (relation.table().isPresent() ? tableNames : viewNames).add(relation.name());
      }
    }
    for (CheckedRule checked : component.rules()) {
      Rule rule = checked.shown();
      if (rule.head().relation().equals("raft::addressee")
          && rule.head().arguments().getLast() instanceof Term.Call(_, List<Term> key, _)
          && rule.body().getFirst() instanceof BodyItem.Literal fields
          && fields.relation().startsWith(TRIGGER)
          && fields.arguments().contains(key.getFirst())) {
        String name = fields.relation().substring(TRIGGER.length());
        triggers.put(name, fields.arguments().indexOf(key.getFirst()));
        decoded.add(COMMAND + name);
      }
    }
    for (var request : program.requests()) {
      decoded.addAll(List.of(COMMAND + request.relation(), READ + request.relation()));
    }
  }

  private void add(Declaration.Table table) throws SharedStateException {
    String name = table.name();
    if (!tableNames.contains(name)) {
      return;
    }
    if (table.shardedBy().isEmpty()) {
      for (String change : List.of(WRITE, DELETE, "raft::due::")) {
        require(
            !component.relations().containsKey(change + name),
            "all keys share `%s`".formatted(name));
      }
      return;
    }
    Declaration.ColumnName key = table.shardedBy().get();
    tables.put(name, key.indexIn(table.columns()));
    require(
        table.until().stream()
            .flatMap(replaced -> replaced.arguments().stream())
            .anyMatch(term -> term instanceof Term.Variable(var one, _) && one.equals(key.name())),
        "the rows of `%s` replace each other across keys".formatted(name));
  }

  private void add(Rule rule) throws SharedStateException {
    String head = rule.head().relation();
    if (decoded.contains(head)) {
      requireProtocol(rule);
    } else if (viewNames.contains(head)) {
      requireClosed(rule, Optional.empty(), Set.of());
      views.add(rule);
    } else if (List.of(COMMAND, WRITE, DELETE, "raft::reply::", "raft::send::").stream()
        .anyMatch(head::startsWith)) {
      requireClosed(rule, Optional.of(COMMAND), COMMAND_FIELDS);
      commands.add(rule);
    } else if (head.startsWith(READ) || head.startsWith("raft::answer::") || reportsThrow(rule)) {
      requireClosed(rule, Optional.of(READ), READ_FIELDS);
      requireOneRead(rule);
      reads.add(rule);
    } else if (!ALARMS.contains(head)) {
      requireProtocol(rule);
    }
  }

  /** Whether the rule fails a read whose function throws, by repeating a part of its body. */
  private static boolean reportsThrow(Rule rule) {
    return rule.head().relation().equals("raft::told")
        && literals(rule).stream().anyMatch(call -> call.relation().startsWith("self::throws::"));
  }

  private void requireProtocol(Rule rule) throws SharedStateException {
    for (BodyItem.Literal literal : literals(rule)) {
      String read = literal.relation();
      require(
          !viewNames.contains(read)
              && !(tableNames.contains(read) && rule.kind() == Rule.Kind.SEND),
          "a rule of the protocol reads `%s`".formatted(read));
    }
  }

  private void requireClosed(Rule rule, Optional<String> events, Set<String> fields)
      throws SharedStateException {
    String head = rule.head().relation();
    require(
        rule.kind() == Rule.Kind.NOW
            && program.relation(component, head).flatMap(Relation::table).isEmpty(),
        "`%s` outlasts a request".formatted(head));
    for (BodyItem.Literal literal : literals(rule)) {
      String read = literal.relation();
      boolean isConstant =
          program
              .relation(component, read)
              .map(relation -> relation.kind() == Relation.Kind.FACT)
              .orElse(program.functions().containsKey(read));
      require(
          isConstant
              || tableNames.contains(read)
              || viewNames.contains(read)
              || fields.contains(read)
              || events.filter(read::startsWith).isPresent(),
          "a rule of `%s` reads `%s`".formatted(head, read));
    }
  }

  /** The reads of a tick are numbered, and a rule must stay within one number. */
  private static void requireOneRead(Rule rule) throws SharedStateException {
    List<List<Term>> numbered = indexGroups(rule);
    numbered.add(rule.head().arguments());
    for (BodyItem.Literal literal : literals(rule)) {
      if (literal.relation().startsWith(READ) || literal.relation().equals(READER)) {
        numbered.add(literal.arguments());
      }
    }
    Set<String> numbers = new HashSet<>();
    for (List<Term> columns : numbered) {
      numbers.add(
          !columns.isEmpty() && columns.getFirst() instanceof Term.Variable(String name, _)
              ? name
              : "");
    }
    require(
        numbers.size() == 1 && !numbers.contains(""),
        "a rule of `%s` combines several reads".formatted(rule.head().relation()));
  }
}
