package dev.dedalus.semantics.check;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.semantics.check.ResolvedComponent.ResolvedRule;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names in rules: those of parameters and constants get their value, relations and functions must
 * exist with this number of columns. Tables add the rules that carry them; {@code forget} and keyed
 * timers are rules of their own.
 */
final class RuleResolution {
  private final ProgramScope program;
  private final ComponentScope component;
  private final DiagnosticCollector report;
  private boolean sound = true;

  private RuleResolution(
      ProgramScope program, ComponentScope component, DiagnosticCollector report) {
    this.program = program;
    this.component = component;
    this.report = report;
  }

  /**
   * All rules of a component.
   *
   * @param before how many rules the components before it have
   */
  static ResolvedComponent resolve(
      ProgramScope program, ComponentScope component, int before, DiagnosticCollector report) {
    List<ResolvedRule> rules = new ArrayList<>();
    List<ResolvedRule> implied = new ArrayList<>();
    int number = before;
    for (Declaration declaration : component.source().body()) {
      RuleResolution resolution = new RuleResolution(program, component, report);
      switch (declaration) {
        case Declaration.RuleStatement(Rule rule) ->
            rules.add(resolution.rule("r" + ++number, rule, Set.of(), false));
        case Declaration.Forget forget ->
            implied.add(
                resolution.rule(
                    "forget " + (implied.size() + 1), permission(forget), Set.of(), true));
        case Declaration.Timer timer when timer.after().isPresent() ->
            implied.add(
                resolution.rule(
                    "timer " + timer.name(), waiting(timer, timer.after().get()), Set.of(), true));
        default -> {}
      }
    }
    rules.addAll(implied);
    for (Declaration.Table table : component.tables()) {
      Set<String> columns = new HashSet<>();
      table.columns().forEach(column -> columns.add(column.name()));
      rules.add(
          new RuleResolution(program, component, report)
              .rule("table " + table.name(), carry(table), columns, true));
    }
    return new ResolvedComponent(component, List.copyOf(rules));
  }

  private ResolvedRule rule(String id, Rule rule, Set<String> variables, boolean implied) {
    Rule named = program.withImplicitFunctions(RejectRules.resolve(rule, program, component));
    Rule resolved =
        TermTree.map(TermTree.replace(named, this::withoutSugar), term -> leaf(term, variables));
    if (rule.kind().isWritten()) {
      head(resolved);
    }
    calls(TermTree.of(resolved.head()));
    for (BodyItem item : resolved.body()) {
      calls(TermTree.of(item));
      if (item instanceof BodyItem.Literal literal) {
        literal(literal);
      }
    }
    return new ResolvedRule(new CheckedRule(id, resolved, implied), sound);
  }

  /** Reports the notation that is left, because its place has no meaning for it. */
  private Term withoutSugar(Term term) {
    if (term instanceof Term.Sugar) {
      sound = false;
      report.add(
          DiagnosticCode.SYNTAX,
          term.span(),
          "`" + Printer.print(term) + "` is not allowed here",
          "use it in a rule; `else` follows a whole column of a positive literal");
      return new Term.Constant(Value.of(0), term.span());
    }
    return TermTree.replaceChildren(term, this::withoutSugar);
  }

  private Term leaf(Term term, Set<String> variables) {
    if (term instanceof Term.Variable variable
        && !variables.contains(variable.name())
        && program.constants().isDefined(variable.name())) {
      sound &= program.constants().find(variable.name()).isPresent();
      return program
          .constants()
          .find(variable.name())
          .map(value -> (Term) new Term.Named(variable.name(), value, variable.span()))
          .orElse(term);
    }
    return term;
  }

  private void head(Rule rule) {
    Rule.Head head = rule.head();
    Optional<Signature> signature = program.relation(component, head.relation());
    if (signature.isPresent()) {
      written(signature.get(), head);
    } else if (program.functionPlaces().containsKey(head.relation())) {
      sound = false;
      report.add(
          DiagnosticCode.WRITES_CONSTANT,
          head.span(),
          "`" + head.relation() + "` is a function",
          "a rule can only derive a relation; use a different name in the rule head");
    } else {
      sound = false;
      report.add(
          DiagnosticCode.UNKNOWN_RELATION,
          head.span(),
          "unknown channel or reply `" + head.relation() + "`",
          Suggestion.or(
              head.relation(),
              program.globals().keySet(),
              "declare it before the components: `channel " + head.relation() + "(..);`"));
    }
  }

  /** What no rule may derive is reported as that ({@link HeadCheck}), whatever its columns. */
  private void written(Signature signature, Rule.Head head) {
    boolean derived =
        switch (signature.kind()) {
          case CHANNEL, REPLY, LOCAL -> true;
          case REQUEST,
              TIMER,
              CLOCK,
              SIGNAL,
              FACT,
              COMPONENT,
              SELF,
              ORDINAL,
              SHARD,
              SHARD_COUNT,
              GENERATION,
              INCARNATION ->
              false;
        };
    if (derived && signature.hasRowsAsSet(head.arguments(), head.rows())) {
      sound &= signature.known();
    } else if (derived) {
      arity(signature, head.arguments().size(), head.span(), "give each column a value");
      rows(signature, head.rows(), head.span());
    } else {
      sound = false;
    }
  }

  private void literal(BodyItem.Literal literal) {
    String name = literal.relation();
    Optional<Signature> signature = program.relation(component, name);
    Span function = program.functionPlaces().get(name);
    if (signature.isPresent()) {
      read(signature.get(), literal);
    } else if (function == null) {
      unknown(literal);
    } else {
      Function declared = program.functions().get(name);
      sound &= declared != null;
      if (declared != null) {
        int arity = declared.arguments().size() + declared.results().size();
        arity(
            name,
            arity,
            literal.arguments().size(),
            literal.span(),
            function,
            "list the arguments first, then the results");
      }
    }
  }

  private void read(Signature signature, BodyItem.Literal literal) {
    boolean asSet = signature.hasRowsAsSet(literal.arguments(), literal.rows());
    arity(
        signature,
        literal.arguments().size() - (asSet ? 1 : 0),
        literal.span(),
        signature.kind() == Relation.Kind.REQUEST
            ? "the first column is the client: `" + signature.name() + "(client, ..)`"
            : "write `_` for a column that does not matter");
    rows(signature, literal.rows(), literal.span());
    if (signature.kind() == Relation.Kind.REPLY) {
      sound = false;
      report.add(
          DiagnosticCode.READS_REPLY,
          literal.span(),
          "`"
              + signature.name()
              + "` is a reply: it is sent to a client, and a rule cannot read it",
          "read the relations from which the reply is derived",
          new Diagnostic.Related(signature.span(), "declared here"));
    }
  }

  private void rows(Signature signature, List<Term> rows, Span span) {
    if (rows.isEmpty()) {
      return;
    }
    String name = "`" + signature.name() + "` ";
    int declared = signature.rows().size();
    if (declared == 0) {
      sound = false;
      report.add(
          DiagnosticCode.NO_ROWS,
          span,
          name + "is a " + signature.noun() + " without columns after `|`",
          signature.kind() == Relation.Kind.REPLY
              ? "declare the columns of its rows after `|`: `reply page(id: int | k: int)`"
              : "declare the columns of its rows after `|`: `channel batch(to: node | k: int)`",
          new Diagnostic.Related(signature.span(), "declared here"));
    } else if (declared != rows.size()) {
      sound = false;
      report.add(
          DiagnosticCode.ARITY,
          span,
          name + "has " + Plurals.of(declared, "column") + " after `|`, not " + rows.size(),
          "give a value for each column after `|`",
          new Diagnostic.Related(signature.span(), "the columns are declared here"));
    }
  }

  private void arity(Signature signature, int columns, Span span, String help) {
    sound &= signature.known();
    if (signature.known()) {
      arity(signature.name(), signature.arity(), columns, span, signature.span(), help);
    }
  }

  private void arity(String name, int expected, int found, Span span, Span declared, String help) {
    if (expected != found) {
      sound = false;
      report.add(
          DiagnosticCode.ARITY,
          span,
          "`" + name + "` has " + Plurals.of(expected, "column") + ", not " + found,
          help,
          new Diagnostic.Related(declared, "the columns are declared here"));
    }
  }

  private void unknown(BodyItem.Literal literal) {
    sound = false;
    String name = literal.relation();
    if (report.isFull()) {
      return;
    }
    Optional<ComponentScope> owner = program.ownerOf(name);
    boolean included = literal.span().included().isPresent();
    String help =
        included
            ? "derive it in the component that includes the file: `" + name + "(..) :- ..`"
            : owner.isPresent()
                ? "it belongs to component `"
                    + owner.get().name()
                    + "`; send its rows on a channel to use them in another component"
                : Suggestion.or(
                    name, program.names(component), "no rule of this component derives it");
    report.add(
        DiagnosticCode.UNKNOWN_RELATION, literal.span(), "unknown relation `" + name + "`", help);
  }

  private void calls(List<Term> terms) {
    for (Term term : TermTree.all(terms)) {
      if (term instanceof Term.Call call) {
        call(call);
      }
    }
  }

  private void call(Term.Call call) {
    Function function = program.functions().get(call.function());
    sound &= function != null;
    if (!program.functionPlaces().containsKey(call.function())) {
      report.add(
          DiagnosticCode.UNKNOWN_FUNCTION,
          call.span(),
          "unknown function `" + call.function() + "`",
          Suggestion.or(
              call.function(),
              Stream.concat(
                      program.functionPlaces().keySet().stream(), ImplicitFunctions.NAMES.stream())
                  .toList(),
              FunctionRegistry.INSTALLED.find(call.function()).isPresent()
                  ? "declare it: `function " + call.function() + "(..) -> (..) pure;`"
                  : "available functions: "
                      + String.join(", ", FunctionRegistry.INSTALLED.functions().keySet())));
    } else if (function != null && function.arguments().size() != call.arguments().size()) {
      sound = false;
      report.add(
          DiagnosticCode.ARITY,
          call.span(),
          "`"
              + call.function()
              + "` takes "
              + Plurals.of(function.arguments().size(), "argument")
              + ", not "
              + call.arguments().size(),
          "use a tuple to pass several values as one argument");
    }
  }

  /** {@code t(x) :+ t(x), !q(x)}, for {@code table t(x: int) until q(x);}. */
  private static Rule carry(Declaration.Table table) {
    List<Term> columns = new ArrayList<>();
    for (Declaration.Column column : table.columns()) {
      columns.add(new Term.Variable(column.name(), column.span()));
    }
    Span span = table.span();
    List<BodyItem> body = new ArrayList<>();
    body.add(new BodyItem.Literal(false, false, table.name(), columns, List.of(), span));
    table
        .until()
        .ifPresent(until ->
            body.add(
                new BodyItem.Literal(
                    true, false, until.relation(), until.arguments(), List.of(), until.span())));
    Rule.Head head = new Rule.Head(table.name(), Optional.empty(), columns, List.of(), span);
    return new Rule(Rule.Kind.NEXT, head, body, span);
  }

  /** {@code forget r(s, x) :- r(s, x), low(m), s < m}, for {@code forget r(s, _) :- low(m), ..}. */
  private static Rule permission(Declaration.Forget forget) {
    List<Term> columns = named(forget.arguments());
    List<BodyItem> body = new ArrayList<>();
    body.add(
        new BodyItem.Literal(false, false, forget.relation(), columns, List.of(), forget.span()));
    body.addAll(forget.body());
    Rule.Head head =
        new Rule.Head(forget.relation(), Optional.empty(), columns, List.of(), forget.span());
    return new Rule(Rule.Kind.FORGET, head, body, forget.span());
  }

  /** {@code t(k) after r(k, x)}, for {@code timer t(k) 1s after r(k, _)}. */
  private static Rule waiting(Declaration.Timer timer, BodyItem.Literal after) {
    BodyItem standing =
        new BodyItem.Literal(
            false, false, after.relation(), named(after.arguments()), after.rows(), after.span());
    Rule.Head head =
        new Rule.Head(timer.name(), Optional.empty(), timer.key(), List.of(), timer.span());
    return new Rule(Rule.Kind.AFTER, head, List.of(standing), timer.span());
  }

  /** The terms with a variable in place of each {@code _}. */
  private static List<Term> named(List<Term> terms) {
    int[] count = {0};
    return terms.stream()
        .map(term ->
            TermTree.map(
                term,
                leaf ->
                    leaf instanceof Term.Wildcard
                        ? new Term.Variable("any#" + ++count[0], leaf.span())
                        : leaf))
        .toList();
  }
}
