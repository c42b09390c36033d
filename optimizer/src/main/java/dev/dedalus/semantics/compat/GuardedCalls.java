package dev.dedalus.semantics.compat;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.replicated.GeneratedRules;
import dev.dedalus.semantics.replicated.Names;
import dev.dedalus.semantics.replicated.RuleCopies;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps a custom function that throws from failing the step of a read. A read has no log entry that
 * the servers could skip, so its retries would restart one leader after another.
 *
 * <pre>
 * head :- before, f(x, y), after.     head               :- before, self::try::f(x, y), after.
 *                                     raft::told(q, -1)  :- before, self::throws::f(x, true).
 * </pre>
 *
 * {@code before} has all items that do not depend on the call or on a later one.
 */
final class GuardedCalls {

  /** The rank of a read whose function has thrown an exception. */
  static final int THROWN_RANK = -1;

  private final CheckedProgram program;
  private final GeneratedRules out;
  private final List<BodyItem> waiting = new ArrayList<>();
  private final List<BodyItem> before = new ArrayList<>();
  private final Set<String> bound = new HashSet<>();
  private int results;

  private GuardedCalls(CheckedProgram program, GeneratedRules out) {
    this.program = program;
    this.out = out;
  }

  /** Returns the rules that take the place of a read's rule. */
  static List<Rule> of(Rule rule, CheckedProgram program, GeneratedRules out) {
    return new GuardedCalls(program, out).guard(rule);
  }

  private List<Rule> guard(Rule rule) {
    Rule.Head head = rule.head();
    List<Term> columns = extracted(head.arguments());
    rule.body().stream().map(this::extracted).toList().forEach(waiting::add);
    if (waiting.stream().noneMatch(this::isCustom)) {
      return List.of(rule);
    }
    List<Rule> rules = new ArrayList<>();
    for (Optional<BodyItem> next = next(); next.isPresent(); next = next()) {
      BodyItem item = next.get();
      waiting.remove(item);
      if (item instanceof BodyItem.Literal call && isCustom(call)) {
        rules.add(failure(call));
        String attempt = declare(FunctionRegistry.TRY, call.relation(), function(call).results());
        item =
            new BodyItem.Literal(
                call.negated(), false, attempt, call.arguments(), List.of(), call.span());
      }
      before.add(item);
      if (!(item instanceof BodyItem.Literal literal && literal.negated())) {
        bound.addAll(TermTree.variables(TermTree.of(item)).keySet());
      }
    }
    before.addAll(waiting);
    Rule.Head guarded =
        new Rule.Head(head.relation(), head.location(), columns, List.of(), head.span());
    rules.addFirst(new Rule(rule.kind(), guarded, before, rule.span()));
    return rules;
  }

  /** Returns an item whose inputs are bound, and a custom call only if there is no other. */
  private Optional<BodyItem> next() {
    List<BodyItem> ready =
        waiting.stream().filter(item -> bound.containsAll(inputs(item))).toList();
    return ready.stream()
        .filter(item -> !isCustom(item))
        .findFirst()
        .or(() -> ready.stream().findFirst());
  }

  private Set<String> inputs(BodyItem item) {
    List<Term> terms = TermTree.of(item);
    Set<String> inputs = new HashSet<>(TermTree.variables(terms).keySet());
    List<Term> outputs =
        switch (item) {
          case BodyItem.Literal literal when program.functions().containsKey(literal.relation()) ->
              terms.subList(function(literal).arguments().size(), terms.size());
          case BodyItem.Literal _ -> terms;
          case BodyItem.Comparison _ -> List.of();
          default -> terms.subList(0, 1);
        };
    boolean negated = item instanceof BodyItem.Literal literal && literal.negated();
    outputs.stream()
        .flatMap(pattern -> TermTree.binds(pattern).stream())
        .map(Term.Variable::name)
        .filter(name -> !negated || !occursElsewhere(name, item))
        .forEach(inputs::remove);
    return inputs;
  }

  private boolean occursElsewhere(String variable, BodyItem item) {
    return waiting.stream()
        .anyMatch(other ->
            !other.equals(item) && TermTree.variables(TermTree.of(other)).containsKey(variable));
  }

  private Rule failure(BodyItem.Literal call) {
    Span span = call.span();
    List<Term> columns =
        new ArrayList<>(call.arguments().subList(0, function(call).arguments().size()));
    columns.add(new Term.Constant(Value.of(true), span));
    Term any = new Term.Wildcard(span);
    List<BodyItem> body = new ArrayList<>(before);
    body.add(literal(Names.PREFIX + "reader", List.of(RuleCopies.READ, any, any, any), span));
    String fails = declare(FunctionRegistry.THROWS, call.relation(), List.of(Type.Basic.BOOL));
    body.add(literal(fails, columns, span));
    List<Term> told = List.of(RuleCopies.READ, new Term.Constant(Value.of(THROWN_RANK), span));
    return new Rule(
        Rule.Kind.NOW,
        new Rule.Head(Names.PREFIX + "told", Optional.empty(), told, List.of(), span),
        body,
        Span.NONE);
  }

  private String declare(String qualifier, String name, List<Type> resultTypes) {
    String declared = qualifier + name;
    List<Type> arguments = Objects.requireNonNull(program.functions().get(name)).arguments();
    out.function(declared, columns(arguments), columns(resultTypes));
    return declared;
  }

  private static List<Relation.Column> columns(List<Type> types) {
    return IntStream.range(0, types.size())
        .mapToObj(i -> new Relation.Column("x" + (i + 1), types.get(i)))
        .toList();
  }

  private Function function(BodyItem.Literal call) {
    return Objects.requireNonNull(program.functions().get(call.relation()));
  }

  private boolean isCustom(BodyItem item) {
    return item instanceof BodyItem.Literal literal && isCustom(literal.relation());
  }

  private boolean isCustom(String name) {
    return program.functions().containsKey(name) && FunctionRegistry.INSTALLED.isCustom(name);
  }

  /** Returns an item without custom calls in its expressions, which become literals. */
  private BodyItem extracted(BodyItem item) {
    return TermTree.replace(item, this::extracted);
  }

  private List<Term> extracted(List<Term> terms) {
    return terms.stream().map(this::extracted).toList();
  }

  private Term extracted(Term term) {
    if (term instanceof Term.Call(var name, var arguments, var span) && isCustom(name)) {
      List<Term> columns = new ArrayList<>(extracted(arguments));
      columns.add(new Term.Variable(Names.PREFIX + "result" + ++results, span));
      waiting.add(literal(name, columns, span));
      return columns.getLast();
    }
    return TermTree.replaceChildren(term, this::extracted);
  }

  private static BodyItem.Literal literal(String name, List<Term> columns, Span span) {
    return new BodyItem.Literal(false, false, name, columns, List.of(), span);
  }
}
