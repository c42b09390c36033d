package dev.dedalus.semantics.check;

import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.GenericFunction;
import dev.dedalus.function.Pack;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.function.SetFunction;
import dev.dedalus.function.SetInsertion;
import dev.dedalus.function.StringFunction;
import dev.dedalus.function.TextFunction;
import dev.dedalus.function.Unpack;
import dev.dedalus.function.WrappingFunction;
import dev.dedalus.semantics.Function;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Brings the types of one rule's terms together with those of the columns that they stand in. */
final class RuleTypes {
  private final TypeInference inference;
  private final ComponentScope component;
  private final TypeGraph graph;
  private final DiagnosticCollector report;
  private final Map<String, Integer> variables = new HashMap<>();

  RuleTypes(TypeInference inference, ComponentScope component, DiagnosticCollector report) {
    this.inference = inference;
    this.component = component;
    this.graph = inference.graph();
    this.report = report;
  }

  void infer(Rule rule) {
    rule.body().forEach(this::item);
    Signature head = inference.program().relation(component, rule.head().relation()).orElseThrow();
    int shift = head.arity() - rule.head().arguments().size();
    for (int i = 0; i < rule.head().arguments().size(); i++) {
      column(head, i + shift, rule.head().arguments().get(i));
    }
    rule.head().location().ifPresent(location -> location(head, location));
  }

  /** A row of constants. */
  void row(Signature relation, List<Term> row) {
    for (int i = 0; i < row.size(); i++) {
      column(relation, i, row.get(i));
    }
  }

  private void column(Signature relation, int column, Term term) {
    int expected = inference.columns(relation)[column];
    String name = relation.columns().get(column).name();
    agree(expected, term, "column `" + name + "` of `" + relation.shown() + "`");
  }

  private void location(Signature head, Term location) {
    boolean reply = head.kind() == Relation.Kind.REPLY;
    Type.Basic type = reply ? Type.Basic.CLIENT : Type.Basic.NODE;
    int found = term(location);
    if (!graph.unify(found, graph.basic(type, head.span()))) {
      report.add(
          DiagnosticCode.LOCATION_TYPE,
          location.span(),
          (reply ? "a reply must be sent to a client" : "a channel message must be sent to a node")
              + ", not to a value of type "
              + graph.describe(found),
          reply
              ? "send it to the client that the request came from"
              : "take the destination from a component's relation, from `self`, or from a message",
          related(found, location.span()));
    }
  }

  private void item(BodyItem item) {
    switch (item) {
      case BodyItem.Literal literal -> literal(literal);
      case BodyItem.Comparison test ->
          agree(
              term(test.left()),
              test.right(),
              "the left side of `" + test.comparator().symbol() + "`");
      case BodyItem.Binding binding ->
          agree(term(binding.expression()), binding.pattern(), "the right side of `=`");
      case BodyItem.Range range -> {
        for (Term term : TermTree.of(range)) {
          integer(term, "`in`");
        }
      }
      case BodyItem.Element element ->
          agree(
              elementOf(element.set(), "`in`", "give it a set, or a range such as `x in 1..n`"),
              element.pattern(),
              "an element of the set");
    }
  }

  private void literal(BodyItem.Literal literal) {
    Function function = inference.program().functions().get(literal.relation());
    if (function == null) {
      row(
          inference.program().relation(component, literal.relation()).orElseThrow(),
          literal.arguments());
      return;
    }
    int inputs = function.arguments().size();
    GenericFunction generic = generic(function.name()).orElse(null);
    if (generic != null) {
      int result = call(generic, function.name(), literal.arguments().subList(0, inputs));
      agree(result, literal.arguments().getLast(), "the result of `" + generic.name() + "`");
      return;
    }
    arguments(function.name(), literal.arguments().subList(0, inputs));
    for (int i = inputs; i < literal.arguments().size(); i++) {
      int expected = graph.of(function.results().get(i - inputs), literal.span());
      agree(expected, literal.arguments().get(i), "the result of `" + function.name() + "`");
    }
  }

  /**
   * Warns of arguments that the function's implementation does not take. An error would reject
   * programs and stored plans that released versions accept.
   */
  private void arguments(String function, List<Term> arguments) {
    List<Integer> found = each(arguments);
    List<Optional<Type>> wanted =
        FunctionRegistry.INSTALLED.find(function).map(ProgramFunction::arguments).orElse(List.of());
    for (int i = 0; i < Math.min(wanted.size(), found.size()); i++) {
      int node = found.get(i);
      Term argument = arguments.get(i);
      wanted
          .get(i)
          .ifPresent(type ->
              inference.afterInference(() -> checkArgument(function, type, argument, node)));
    }
  }

  private void checkArgument(String function, Type wanted, Term argument, int found) {
    if (!inference.type(found).orElse(wanted).equals(wanted)) {
      report.add(
          DiagnosticCode.ARGUMENT_TYPE,
          argument.span(),
          "`"
              + function
              + "` takes "
              + wanted
              + " here, but this value is "
              + graph.describe(found),
          "pass a value of type " + wanted + ", or the call will fail when the rule runs",
          related(found, argument.span()));
    }
  }

  private void agree(int expected, Term term, String what) {
    int found = term(term);
    if (!graph.unify(expected, found)) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          term.span(),
          what + " is " + graph.describe(expected) + ", but this value is " + graph.describe(found),
          "use the same type in both places",
          related(expected, term.span()),
          related(found, term.span()));
    }
  }

  /** Where a type comes from, unless that is the place itself. */
  private Diagnostic.Related related(int node, Span place) {
    Span origin = graph.origin(node);
    boolean same = origin.line() == place.line() && origin.column() == place.column();
    return new Diagnostic.Related(
        same ? Span.NONE : origin, graph.describe(node) + " is inferred from here");
  }

  private void integer(Term term, String what) {
    int found = term(term);
    if (!graph.unify(found, graph.basic(Type.Basic.INT, term.span()))) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          term.span(),
          what + " needs an int, but this value is " + graph.describe(found),
          "arithmetic is only defined for type int",
          related(found, term.span()));
    }
  }

  private int term(Term term) {
    return switch (term) {
      case Term.Variable variable ->
          variables.computeIfAbsent(variable.name(), name -> graph.unknown(variable.span()));
      case Term.Wildcard wildcard -> graph.unknown(wildcard.span());
      case Term.Named named -> constant(term, named.value());
      case Term.Constant constant -> constant(term, constant.value());
      case Term.Tuple tuple -> graph.tuple(each(tuple.elements()), tuple.span());
      case Term.Arithmetic arithmetic -> {
        String operator = "`" + arithmetic.operator().symbol() + "`";
        integer(arithmetic.left(), operator);
        integer(arithmetic.right(), operator);
        yield graph.basic(Type.Basic.INT, arithmetic.span());
      }
      case Term.Extremum extremum -> {
        int type = term(extremum.left());
        agree(type, extremum.right(), "the first argument of `" + extremum.function() + "`");
        yield type;
      }
      case Term.Call call -> call(call);
      case Term.Aggregate aggregate -> aggregate(aggregate);
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }

  private List<Integer> each(List<Term> terms) {
    List<Integer> nodes = new ArrayList<>();
    for (Term term : terms) {
      nodes.add(term(term));
    }
    return nodes;
  }

  private int constant(Term term, Value value) {
    int node = graph.of(value, term.span());
    if (Typing.hasNobody(value)) {
      inference.remember(term, node);
    }
    return node;
  }

  private static Optional<GenericFunction> generic(String name) {
    return FunctionRegistry.INSTALLED
        .find(name)
        .filter(GenericFunction.class::isInstance)
        .map(GenericFunction.class::cast);
  }

  /** Returns the type of the elements of a term, which must be a set. */
  private int elementOf(Term set, String what, String help) {
    int element = graph.unknown(set.span());
    int found = term(set);
    if (!graph.unify(graph.setOf(element, set.span()), found)) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          set.span(),
          what + " needs a set, but this value is " + graph.describe(found),
          help,
          related(found, set.span()));
    }
    return element;
  }

  /** Returns the type of the result of a generic function. */
  private int call(GenericFunction function, String name, List<Term> arguments) {
    Term first = arguments.getFirst();
    String title = "`" + function.name() + "`";
    switch (function) {
      case SetFunction(SetFunction.Kind kind) when kind == SetFunction.Kind.SIZE ->
          elementOf(first, title, "for a string or bytes, use `length`");
      case SetFunction _ ->
          agree(
              elementOf(
                  first,
                  "a test of membership",
                  "for a substring, write `index_of(text, part) >= 0`; for a range, `x < low` or `x > high`"),
              arguments.getLast(),
              "an element of the set");
      case SetInsertion _ -> {
        int element = elementOf(first, title, "write the elements in braces");
        agree(element, arguments.getLast(), "an element of the set");
        return graph.setOf(element, first.span());
      }
      case StringFunction string -> {
        for (int i = 0; i < arguments.size(); i++) {
          agree(
              graph.of(string.argumentTypes().get(i), Span.NONE),
              arguments.get(i),
              "argument " + (i + 1) + " of " + title);
        }
      }
      case WrappingFunction _ ->
          arguments.forEach(argument ->
              agree(graph.of(Type.Basic.INT, Span.NONE), argument, "an argument of " + title));
      case TextFunction text -> {
        int type = term(first);
        for (Term other : arguments.subList(1, arguments.size())) {
          agree(type, other, "the first argument of " + title);
        }
        inference.afterInference(() -> checkText(type, first, text));
        if (text.returnsText()) {
          return type;
        }
      }
      case Pack _, Unpack _ -> {
        arguments.stream()
            .skip(1)
            .forEach(number ->
                agree(graph.of(Type.Basic.INT, Span.NONE), number, "an argument of " + title));
        Function declared = inference.program().functions().get(name);
        if (declared != null) {
          agree(
              graph.of(declared.arguments().getFirst(), first.span()),
              first,
              "the argument of `" + name + "`");
          return graph.of(declared.results().getFirst(), first.span());
        }
      }
    }
    return graph.of(function.results().getFirst(), first.span());
  }

  private void checkText(int type, Term argument, TextFunction function) {
    TypeGraph.Shape shape = graph.shape(type);
    boolean isText =
        shape instanceof TypeGraph.Shape.Basic(Type.Basic basic)
            && (basic == Type.Basic.STRING || basic == Type.Basic.BYTES);
    if (!isText && !(shape instanceof TypeGraph.Shape.Unknown)) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          argument.span(),
          "`"
              + function.name()
              + "` takes "
              + function.takes()
              + ", but this value is "
              + graph.describe(type),
          shape instanceof TypeGraph.Shape.SetOf
              ? "for the number of elements of a set, use `size`"
              : "pass a string or bytes",
          related(type, argument.span()));
    }
  }

  private int call(Term.Call call) {
    GenericFunction generic = generic(call.function()).orElse(null);
    if (generic != null && generic.arguments().size() == call.arguments().size()) {
      return call(generic, call.function(), call.arguments());
    }
    arguments(call.function(), call.arguments());
    Function function = inference.program().functions().get(call.function());
    if (function == null || function.results().size() != 1) {
      return graph.unknown(call.span());
    }
    return graph.of(function.results().getFirst(), call.span());
  }

  private int aggregate(Term.Aggregate aggregate) {
    each(aggregate.keys());
    if (aggregate.kind() == Term.AggregateKind.SUM) {
      aggregate.arguments().forEach(term -> integer(term, "`sum`"));
    }
    List<Integer> arguments = each(aggregate.arguments());
    return switch (aggregate.kind()) {
      case COUNT, SUM, INDEX -> graph.basic(Type.Basic.INT, aggregate.span());
      case MIN, MAX, CHOOSE ->
          arguments.isEmpty() ? graph.unknown(aggregate.span()) : arguments.getFirst();
      case COLLECT ->
          graph.setOf(
              arguments.isEmpty() ? graph.unknown(aggregate.span()) : arguments.getFirst(),
              aggregate.span());
    };
  }
}
