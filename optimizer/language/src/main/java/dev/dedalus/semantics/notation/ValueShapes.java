package dev.dedalus.semantics.notation;

import static dev.dedalus.semantics.DeclaredTypes.UNKNOWN;

import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.DeclaredType.Kind;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Infers which values are records, lists and optional values. It follows them from the declarations
 * through variables and derived relations, and leaves the basic types to the checker.
 */
final class ValueShapes {
  /**
   * The limit of the passes over the rules, and over the items of a body. Each pass follows the
   * order of the text.
   */
  private static final int PASSES_MAX = 32;

  private final Scope scope;
  private final Set<DeclaredType> records;
  private final Map<String, DeclaredType> constants;
  private final Map<String, List<DeclaredType>> derived = new HashMap<>();

  /** Creates the shapes of the top level. */
  ValueShapes(Scope scope, ParsedProgram program) {
    this(scope, new LinkedHashSet<>(), new HashMap<>());
    program.declarations().forEach(this::collectRecords);
    program.parameters().forEach(one -> constants.put(one.name(), scope.types.of(one.type())));
    program
        .declarations(Declaration.Const.class)
        .forEach(one -> constants.put(one.name(), of(one.expression(), Map.of())));
  }

  private ValueShapes(Scope scope, Set<DeclaredType> records, Map<String, DeclaredType> constants) {
    this.scope = scope;
    this.records = records;
    this.constants = constants;
  }

  ValueShapes in(Scope inner) {
    return new ValueShapes(inner, records, constants);
  }

  private void collectRecords(Declaration declaration) {
    switch (declaration) {
      case Declaration.TypeAlias alias -> collectRecords(List.of(scope.types.of(alias.type())));
      case Declaration.Request request -> collectRecords(scope.types.of(request.columns()));
      case Declaration.Reply reply -> collectRecords(scope.types.of(reply.columns()));
      case Declaration.Channel channel -> collectRecords(scope.types.of(channel.columns()));
      case Declaration.Table table -> collectRecords(scope.types.of(table.columns()));
      case Declaration.Component component -> component.body().forEach(this::collectRecords);
      default -> {}
    }
  }

  private void collectRecords(List<DeclaredType> types) {
    for (DeclaredType type : types) {
      if (type.kind() != Kind.RECORD || records.add(type)) {
        collectRecords(type.parts());
      }
    }
  }

  /** Infers the columns of the facts and the derived relations. */
  void infer(List<Declaration> body) {
    List<Rule> rules = new ArrayList<>(Statements.rules(body));
    for (Declaration statement : body) {
      if (statement instanceof Declaration.Fact(var relation, var row, var span)) {
        rules.addFirst(Rule.deriving(BodyItem.Literal.of(relation, row, span), List.of()));
      }
    }
    boolean changed = true;
    for (int pass = 0; changed && pass < PASSES_MAX; pass++) {
      Map<String, List<DeclaredType>> before = Map.copyOf(derived);
      for (Rule rule : rules) {
        derived.merge(
            rule.head().relation(),
            of(rule.head().arguments(), variables(rule.body(), List.of())),
            ValueShapes::merged);
      }
      changed = !before.equals(derived);
    }
  }

  /** Returns the shape of a column of a literal. Those after the bar follow the others. */
  DeclaredType column(BodyItem.Literal literal, int position) {
    Optional<Scope.Declared> declared = scope.declared(literal.relation());
    if (declared.isEmpty()) {
      return at(derived.getOrDefault(literal.relation(), List.of()), position);
    }
    List<Declaration.Column> rows =
        literal.rows().isEmpty()
                && declared.get().source() instanceof Declaration.Reply reply
                && !reply.rows().isEmpty()
            ? List.of(reply.columns().getLast())
            : declared.get().rows();
    List<Declaration.Column> all = Statements.joined(declared.get().columns(), rows);
    return position < all.size() ? scope.types.of(all.get(position).type()) : UNKNOWN;
  }

  /** Returns the shapes of the variables of a body, in which some columns are variables too. */
  Map<String, DeclaredType> variables(List<BodyItem> body, List<Declaration.Column> given) {
    Map<String, DeclaredType> variables = new HashMap<>();
    given.forEach(column -> variables.put(column.name(), scope.types.of(column.type())));
    int known = -1;
    for (int pass = 0; known < variables.size() && pass < PASSES_MAX; pass++) {
      known = variables.size();
      Fallbacks.present(body).forEach(item -> bind(item, variables));
    }
    return variables;
  }

  private void bind(BodyItem item, Map<String, DeclaredType> variables) {
    switch (item) {
      case BodyItem.Literal literal -> {
        List<Term> terms = TermTree.of(literal);
        for (int i = 0; i < terms.size(); i++) {
          bind(terms.get(i), column(literal, i), variables);
        }
      }
      case BodyItem.Binding(var pattern, var value, _) ->
          bind(pattern, of(value, variables), variables);
      case BodyItem.Element(var pattern, var set, _) ->
          bind(pattern, element(of(set, variables)), variables);
      case BodyItem.Comparison _, BodyItem.Range _ -> {}
    }
  }

  private static void bind(Term pattern, DeclaredType type, Map<String, DeclaredType> variables) {
    if (pattern instanceof Term.Variable variable && type.kind() != Kind.BASIC) {
      variables.merge(variable.name(), type, (first, second) -> first.isPlain() ? second : first);
    } else if (pattern instanceof Term.Tuple(List<Term> elements, _)) {
      for (int i = 0; i < elements.size(); i++) {
        bind(elements.get(i), at(type.parts(), i), variables);
      }
    } else {
      asRecord(pattern, type)
          .ifPresent(record -> {
            for (int i = 0; i < record.names().size(); i++) {
              bind(record.operands().get(i), member(type, record.names().get(i)), variables);
            }
          });
    }
  }

  /**
   * Returns a term as a record. Where one is expected, {@code {a, b}} and {@code {}} are records
   * too.
   */
  static Optional<Term.Sugar> asRecord(Term term, DeclaredType expected) {
    boolean isExpected = expected.kind() == Kind.RECORD;
    return switch (term) {
      case Term.Sugar sugar when sugar.kind() == Term.SugarKind.RECORD -> Optional.of(sugar);
      case Term.Sugar(var kind, _, var operands, var span)
          when isExpected
              && kind == Term.SugarKind.SET
              && operands.stream().allMatch(Term.Variable.class::isInstance) ->
          Optional.of(
              new Term.Sugar(
                  Term.SugarKind.RECORD,
                  operands.stream().map(Printer::print).toList(),
                  operands,
                  span));
      case Term.Constant(Value.SetValue set, var span)
          when isExpected && set.elements().isEmpty() && expected.parts().size() > 1 ->
          Optional.of(new Term.Sugar(Term.SugarKind.RECORD, List.of(), List.of(), span));
      default -> Optional.empty();
    };
  }

  DeclaredType of(Term term, Map<String, DeclaredType> variables) {
    return DeclaredTypes.bounded(
        switch (term) {
          case Term.Variable(String name, _) ->
              variables.getOrDefault(name, constants.getOrDefault(name, UNKNOWN));
          case Term.Tuple tuple -> DeclaredType.tuple(of(tuple.elements(), variables));
          case Term.Extremum extremum ->
              merged(of(extremum.left(), variables), of(extremum.right(), variables));
          case Term.Constant(Value.SetValue set, _) when set.elements().size() > 1 ->
              DeclaredType.collection(Kind.SET, UNKNOWN);
          case Term.Aggregate(var kind, var arguments, _, _) ->
              switch (kind) {
                case MIN, MAX, CHOOSE -> at(of(arguments, variables), 0);
                case COLLECT -> DeclaredType.collection(Kind.SET, at(of(arguments, variables), 0));
                case COUNT, SUM, INDEX -> UNKNOWN;
              };
          case Term.Sugar sugar ->
              ofSugar(
                  sugar,
                  of(sugar.operands(), variables).stream().reduce(UNKNOWN, ValueShapes::merged));
          default -> UNKNOWN;
        });
  }

  private List<DeclaredType> of(List<Term> terms, Map<String, DeclaredType> variables) {
    List<DeclaredType> types = new ArrayList<>();
    for (Term term : terms) {
      types.add(of(term, variables));
    }
    return types;
  }

  private DeclaredType ofSugar(Term.Sugar sugar, DeclaredType operand) {
    return switch (sugar.kind()) {
      case COLUMNS, ELSE -> operand;
      case SET ->
          DeclaredType.collection(sugar.operands().size() > 1 ? Kind.SET : Kind.OPTIONAL, operand);
      case LIST -> DeclaredType.collection(Kind.LIST, operand);
      case MEMBER -> {
        DeclaredType type = operand;
        for (String name : sugar.names()) {
          type = member(type, name);
        }
        yield type;
      }
      case RECORD -> {
        List<DeclaredType> wider =
            records.stream().filter(one -> one.names().containsAll(sugar.names())).toList();
        List<DeclaredType> exact =
            wider.stream().filter(one -> one.names().size() == sugar.names().size()).toList();
        yield exact.size() == 1 ? exact.getFirst() : wider.size() == 1 ? wider.getFirst() : UNKNOWN;
      }
    };
  }

  static DeclaredType member(DeclaredType record, String name) {
    return at(record.parts(), record.names().indexOf(name));
  }

  /** Returns the shape of the values that {@code in} finds, which for a list are pairs. */
  static DeclaredType element(DeclaredType collection) {
    if (!collection.isCollection()) {
      return UNKNOWN;
    }
    return collection.kind() == Kind.LIST
        ? DeclaredType.tuple(List.of(UNKNOWN, collection.part(0)))
        : collection.part(0);
  }

  static DeclaredType at(List<DeclaredType> types, int position) {
    return position >= 0 && position < types.size() ? types.get(position) : UNKNOWN;
  }

  private static List<DeclaredType> merged(List<DeclaredType> one, List<DeclaredType> other) {
    return IntStream.range(0, one.size()).mapToObj(i -> merged(one.get(i), at(other, i))).toList();
  }

  /** Returns the shape of a value that has either of two shapes. */
  private static DeclaredType merged(DeclaredType one, DeclaredType other) {
    if (one.kind() == Kind.BASIC || (one.kind() == Kind.TUPLE && other.kind() == Kind.RECORD)) {
      return other.kind() == Kind.BASIC ? one : other;
    }
    if (one.isCollection() && other.isCollection()) {
      return one.kind() == other.kind()
          ? DeclaredType.collection(one.kind(), merged(one.part(0), other.part(0)))
          : DeclaredType.collection(Kind.SET, merged(element(one), element(other)));
    }
    return one.kind() == Kind.TUPLE
        ? DeclaredTypes.bounded(DeclaredType.tuple(merged(one.parts(), other.parts())))
        : one;
  }
}
