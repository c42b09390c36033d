package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link ShardingProof} for an expansion, which is all that a plan contains. It covers the
 * {@link RuleCopies} and the guarded calls in stored plans of revision 4, and relies on the rest of
 * the protocol (docs/internals/rewrites.md#the-proof-in-a-plan). It assumes nothing else about the
 * text, which may have been edited.
 *
 * @param views the key columns of the views, such as {@code size(#1)}, in order
 * @param events the same for the events of each request, such as {@code put:
 *     raft::command::put(#3)}
 * @param faults the places where the proof fails; none if it holds
 */
public record ExpansionProof(List<String> views, List<String> events, List<Fault> faults) {

  /** A place where the proof fails, and a clause that says why. */
  public record Fault(Span span, String reason) {}

  public ExpansionProof {
    views = views.stream().sorted().toList();
    events = events.stream().sorted().toList();
    faults = List.copyOf(faults);
  }

  /** Runs the proof on the expansion of a service that declares {@code sharded by}. */
  public static ExpansionProof of(CheckedProgram program) {
    return new Prover(program).run();
  }

  /** The two copies of the author's rules. */
  private enum Copy {
    COMMAND("command", 2),
    READ("read", 3);

    private final String role;

    /** The position of a request's first field, which the request itself has at 3. */
    private final int firstField;

    Copy(String role, int firstField) {
      this.role = role;
      this.firstField = firstField;
    }

    String event(String name) {
      return Names.of(role, name);
    }

    boolean isEvent(String relation) {
      return relation.startsWith(event(""));
    }

    boolean has(Rule rule) {
      String head = rule.head().relation();
      return isEvent(head)
          || switch (this) {
            case COMMAND ->
                Stream.of("write", "delete", "reply", "send").anyMatch(role -> is(head, role));
            case READ ->
                is(head, "answer")
                    || (head.equals(Names.PREFIX + "told") && readsAny(rule, "self::throws::"));
          };
    }

    /** Whether the relation supplies a field of the current request. */
    boolean isField(String relation) {
      return (this == COMMAND ? Stream.of("now", "revision") : Stream.of("time", "reader"))
          .anyMatch(name -> relation.equals(Names.PREFIX + name));
    }

    private static boolean is(String relation, String role) {
      return relation.startsWith(Names.of(role, ""));
    }

    private static boolean readsAny(Rule rule, String prefix) {
      return rule.literals().stream().anyMatch(one -> one.relation().startsWith(prefix));
    }
  }

  private static final class Prover {

    private static final int FIRST_FIELD = 3;

    private final CheckedProgram program;
    private final Component component;
    private final Map<String, Integer> sharded = new HashMap<>();
    private final List<Rule> viewRules = new ArrayList<>();
    private final Map<Copy, List<Rule>> copies = new HashMap<>();
    private final Map<String, Integer> triggers = new TreeMap<>();
    private final List<Fault> faults = new ArrayList<>();

    Prover(CheckedProgram program) {
      this.program = program;
      this.component = program.components().getFirst();
      component.rules().stream().map(CheckedRule::shown).forEach(this::trigger);
    }

    ExpansionProof run() {
      program.source().statements(component.name(), Declaration.Table.class).stream()
          .filter(table -> isOwn(table.name()))
          .forEach(this::table);
      component.rules().stream()
          .filter(rule -> !rule.implied())
          .map(CheckedRule::shown)
          .forEach(this::classify);
      ViewKeys views = new ViewKeys(keyedViews(), sharded);
      for (ViewKeys.Mix mix : views.mixes()) {
        fault(mix.span(), "view `%s` mixes the keys of `%s`".formatted(mix.view(), mix.read()));
      }
      List<String> events = new ArrayList<>();
      for (Request request : program.requests()) {
        List<Copy> used =
            Stream.of(Copy.values())
                .filter(copy -> component.relations().containsKey(copy.event(request.relation())))
                .toList();
        if (used.size() != 1) {
          fault(Span.NONE, "`%s` is not either a command or a read".formatted(request.relation()));
        }
        if (isKeyed(request)) {
          used.forEach(copy -> events.addAll(request(request.relation(), copy, views)));
        } else if (used.contains(Copy.COMMAND)) {
          fault(Span.NONE, "the command `%s` has no key".formatted(request.relation()));
        }
      }
      triggers.forEach((name, field) -> events.addAll(handler(name, Copy.COMMAND, field, views)));
      Map<String, List<Integer>> ofViews = new HashMap<>(views.columns());
      ofViews.keySet().removeAll(sharded.keySet());
      return new ExpansionProof(described("", ofViews), events, faults);
    }

    private boolean isKeyed(Request request) {
      return program.sharding().requestKey(request.relation()).isPresent();
    }

    private List<Rule> keyedViews() {
      List<Rule> keyed = new ArrayList<>(copies.getOrDefault(Copy.COMMAND, List.of()));
      program.requests().stream()
          .filter(this::isKeyed)
          .forEach(one -> keyed.addAll(caused(Copy.READ.event(one.relation()), Copy.READ)));
      return program.requests().stream().allMatch(this::isKeyed)
          ? viewRules
          : ViewKeys.usedBy(keyed, viewRules);
    }

    /** The key of a message or a timer is the field by whose slot a shard decides to execute it. */
    private void trigger(Rule rule) {
      if (rule.head().relation().equals(Names.PREFIX + "addressee")
          && rule.head().arguments().getLast() instanceof Term.Call slot) {
        rule.literals().stream()
            .filter(read ->
                Copy.is(read.relation(), "trigger")
                    && read.arguments().containsAll(slot.arguments()))
            .forEach(read ->
                triggers.put(
                    read.relation().substring(Names.of("trigger", "").length()),
                    read.arguments().indexOf(slot.arguments().getFirst())));
      }
    }

    private void table(Declaration.Table table) {
      String name = table.name();
      OptionalInt column = program.sharding().tableKey(component.name(), name);
      if (column.isEmpty()) {
        if (Stream.of("write", "delete", "due")
            .anyMatch(role -> component.relations().containsKey(Names.of(role, name)))) {
          fault(table.span(), "all keys share table `%s`".formatted(name));
        }
        return;
      }
      sharded.put(name, column.getAsInt());
      Term key = new Term.Variable(table.columns().get(column.getAsInt()).name(), Span.NONE);
      if (table.until().filter(stale -> stale.arguments().contains(key)).isEmpty()) {
        fault(table.span(), "a write to table `%s` can replace another key's row".formatted(name));
      }
    }

    private void classify(Rule rule) {
      String head = rule.head().relation();
      if (head.equals(Names.PREFIX + "alarm_at") || head.equals(Names.PREFIX + "read_alarm_at")) {
        // An alarm only decides when a router repeats a request.
        return;
      }
      Optional<Copy> copy =
          Stream.of(Copy.values())
              .filter(one -> one.has(rule) && !isRequest(one, head))
              .findFirst();
      if (copy.isEmpty() && !isView(head)) {
        // The protocol stores and transfers the tables, and never answers from them.
        rule.literals().stream()
            .filter(
                read -> isView(read.relation()) || (rule.kind() == Rule.Kind.SEND && isState(read)))
            .forEach(read -> unexpected(read, "the protocol"));
        return;
      }
      if (rule.kind() != Rule.Kind.NOW || !isDerived(head)) {
        fault(rule.span(), "`%s` retains rows between requests".formatted(head));
      }
      for (BodyItem.Literal read : rule.literals()) {
        if (!isState(read)
            && !isConstant(read.relation())
            && copy.filter(one -> one.isEvent(read.relation()) || one.isField(read.relation()))
                .isEmpty()) {
          unexpected(read, "`" + head + "`");
        }
      }
      if (copy.equals(Optional.of(Copy.READ)) && !isOfOneRead(rule)) {
        fault(rule.span(), "a rule of `%s` mixes the reads of a tick".formatted(head));
      }
      copy.map(one -> copies.computeIfAbsent(one, _ -> new ArrayList<>()))
          .orElse(viewRules)
          .add(rule);
    }

    /** Whether the head, every event and every {@code index} begin with the number of one read. */
    private static boolean isOfOneRead(Rule rule) {
      List<Term> head = rule.head().arguments();
      if (head.isEmpty() || !(head.getFirst() instanceof Term.Variable number)) {
        return false;
      }
      Stream<List<Term>> reads =
          rule.literals().stream()
              .filter(read ->
                  Copy.READ.isEvent(read.relation())
                      || read.relation().equals(Names.PREFIX + "reader"))
              .map(BodyItem.Literal::arguments);
      Stream<List<Term>> indexes =
          head.stream()
              .flatMap(term ->
                  term instanceof Term.Aggregate one && one.kind() == Term.AggregateKind.INDEX
                      ? Stream.of(one.keys())
                      : Stream.empty());
      return Stream.concat(reads, indexes).allMatch(terms -> terms.indexOf(number) == 0);
    }

    /** Checks the rules that can fire for a request, and returns the key columns of its events. */
    private List<String> request(String name, Copy copy, ViewKeys views) {
      String event = copy.event(name);
      int column = program.sharding().requestKey(name).orElseThrow();
      int arity = program.relation(component, event).orElseThrow().arity();
      if (column < FIRST_FIELD
          || arity - copy.firstField != program.global(name).arity() - FIRST_FIELD) {
        fault(Span.NONE, "`%s` does not have the fields of `%s`".formatted(event, name));
        return List.of();
      }
      return handler(name, copy, column - FIRST_FIELD, views);
    }

    private List<String> handler(String name, Copy copy, int field, ViewKeys views) {
      String event = copy.event(name);
      List<Rule> caused = caused(event, copy);
      EventKeys keys =
          new EventKeys(
              event,
              field + copy.firstField,
              caused.stream().filter(rule -> copy.isEvent(rule.head().relation())).toList());
      for (Rule rule : caused) {
        for (BodyItem.Literal read : keys.foreignReads(rule, views)) {
          foreign(read.span(), name, "read", read.relation());
        }
        for (String role : List.of("write", "delete")) {
          if (Copy.is(rule.head().relation(), role)) {
            change(rule, name, role, keys);
          }
        }
      }
      return described(name + ": ", keys.columns());
    }

    private void change(Rule rule, String request, String role, EventKeys keys) {
      String table = rule.head().relation().substring(Names.of(role, "").length());
      Integer column = sharded.get(table);
      if (column == null
          || column >= rule.head().arguments().size()
          || !keys.derivesKey(rule, column)) {
        foreign(rule.head().span(), request, role, table);
      }
    }

    private List<Rule> caused(String request, Copy copy) {
      Set<String> reached = new HashSet<>(Set.of(request));
      while (true) {
        List<Rule> firing =
            copies.getOrDefault(copy, List.of()).stream()
                .filter(rule ->
                    rule.literals().stream()
                        .filter(read -> !read.negated() && copy.isEvent(read.relation()))
                        .allMatch(read -> reached.contains(read.relation())))
                .toList();
        if (!reached.addAll(firing.stream().map(rule -> rule.head().relation()).toList())) {
          return firing;
        }
      }
    }

    private boolean isRequest(Copy copy, String relation) {
      return triggers.keySet().stream().map(Copy.COMMAND::event).anyMatch(relation::equals)
          || program.requests().stream()
              .anyMatch(one -> copy.event(one.relation()).equals(relation));
    }

    private static boolean isOwn(String relation) {
      return !relation.startsWith(Names.PREFIX) && !Relation.isReadByRuntime(relation);
    }

    private boolean is(String relation, Relation.Kind kind) {
      return program.relation(component, relation).filter(one -> one.kind() == kind).isPresent();
    }

    private boolean isDerived(String relation) {
      return is(relation, Relation.Kind.LOCAL)
          && program.relation(component, relation).flatMap(Relation::table).isEmpty();
    }

    private boolean isView(String relation) {
      return isOwn(relation) && isDerived(relation);
    }

    /** Whether a literal reads one of the author's tables or views. */
    private boolean isState(BodyItem.Literal read) {
      return isOwn(read.relation()) && is(read.relation(), Relation.Kind.LOCAL);
    }

    private boolean isConstant(String relation) {
      return is(relation, Relation.Kind.FACT)
          || (program.relation(component, relation).isEmpty()
              && program.functions().containsKey(relation));
    }

    private void unexpected(BodyItem.Literal read, String reader) {
      fault(read.span(), "%s must not read `%s`".formatted(reader, Printer.print(read)));
    }

    private void foreign(Span span, String request, String verb, String relation) {
      fault(
          span,
          "request `%s` can %s rows of other keys in `%s`".formatted(request, verb, relation));
    }

    private void fault(Span span, String reason) {
      faults.add(new Fault(span, reason));
    }

    private static List<String> described(String prefix, Map<String, List<Integer>> keys) {
      return keys.entrySet().stream()
          .filter(key -> !key.getValue().isEmpty())
          .map(key ->
              key.getValue().stream()
                  .map(column -> "#" + (column + 1))
                  .collect(Collectors.joining(", ", prefix + key.getKey() + "(", ")")))
          .toList();
    }
  }
}
