package dev.dedalus.engine.plan;

import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.evaluate.ir.Fold;
import dev.dedalus.evaluate.ir.PlainItem;
import dev.dedalus.evaluate.ir.PlainRule;
import dev.dedalus.evaluate.ir.RuleSet.AggregateRule;
import dev.dedalus.function.FunctionRegistry;
import dev.dedalus.function.GenericFunction;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Infers the column types of a rule's head from those of the stores that its body reads. */
final class HeadTypeInference {
  private final Map<Integer, List<Type>> stores;
  private final FunctionRegistry functions;
  private final Map<String, Type> variables = new HashMap<>();

  /** Whether the body takes an element of {@code {}}, so that the rule derives nothing. */
  private boolean neverHolds;

  private HeadTypeInference(Map<Integer, List<Type>> stores, FunctionRegistry functions) {
    this.stores = stores;
    this.functions = functions;
  }

  /**
   * Returns the column types of a rule's head.
   *
   * @param stores the column types of each store, including those that the body reads
   */
  static List<Type> of(
      PlainRule rule, Map<Integer, List<Type>> stores, FunctionRegistry functions) {
    HeadTypeInference types = new HeadTypeInference(stores, functions);
    int before;
    do {
      before = types.variables.size();
      rule.body().forEach(types::learn);
    } while (types.variables.size() > before);
    return rule.columns().stream().map(types::known).toList();
  }

  /** Returns the column types of an aggregate rule's head, given those of its body. */
  static List<Type> of(AggregateRule rule, List<Type> body) {
    List<Type> types = new ArrayList<>();
    for (Fold fold : rule.columns()) {
      types.add(
          switch (fold) {
            case Fold.Same(int column) -> body.get(column);
            case Fold.Choose(int column, List<Integer> _) -> body.get(column);
            case Fold.Over(Term.AggregateKind kind, List<Integer> columns, _) ->
                switch (kind) {
                  case COUNT, SUM, INDEX -> Type.Basic.INT;
                  case COLLECT -> new Type.SetOf(body.get(columns.getFirst()));
                  case MIN, MAX, CHOOSE -> body.get(columns.getFirst());
                };
          });
    }
    return types;
  }

  private void learn(PlainItem item) {
    switch (item) {
      case PlainItem.Match(int store, List<Optional<String>> columns) -> {
        List<Type> types = stores.get(store);
        for (int i = 0; types != null && i < columns.size(); i++) {
          Type type = types.get(i);
          columns.get(i).ifPresent(name -> variables.merge(name, type, LeafCodec::commonType));
        }
      }
      case PlainItem.Let(Term pattern, Term expression) -> {
        bind(pattern, type(expression));
        if (expression instanceof Term.Variable) {
          bind(expression, type(pattern));
        }
      }
      case PlainItem.Between(String variable, Term _, Term _) ->
          variables.putIfAbsent(variable, Type.Basic.INT);
      case PlainItem.In(Term pattern, Term set) -> {
        if (LeafCodec.EMPTY_SET.equals(type(set))) {
          neverHolds = true;
        } else if (type(set) instanceof Type.SetOf(Type element)) {
          bind(pattern, element);
        }
      }
      case PlainItem.Apply(boolean _, var function, var arguments, var results) -> {
        List<Type> types = results(function, arguments);
        for (int i = 0; types != null && i < results.size(); i++) {
          bind(results.get(i), types.get(i));
        }
      }
      case PlainItem.Absent _, PlainItem.Test _ -> {}
    }
  }

  private void bind(Term pattern, @Nullable Type type) {
    if (pattern instanceof Term.Variable variable && type != null) {
      variables.merge(variable.name(), type, LeafCodec::commonType);
    } else if (pattern instanceof Term.Tuple tuple && type instanceof Type.Tuple(var elements)) {
      for (int i = 0; i < elements.size(); i++) {
        bind(tuple.elements().get(i), elements.get(i));
      }
    }
  }

  /** Returns null while the types of a generic function's arguments are unknown. */
  private @Nullable List<Type> results(ProgramFunction function, List<Term> arguments) {
    if (!(function instanceof GenericFunction)) {
      return function.results();
    }
    return type(new Term.Tuple(arguments, Span.NONE)) instanceof Type.Tuple(List<Type> types)
        ? LeafCodec.results(function, types)
        : null;
  }

  private Type known(Term term) {
    Type type = type(term);
    if (type == null && !neverHolds) {
      throw new IllegalArgumentException("a term without type: " + term);
    }
    return type == null ? Type.Basic.INT : type;
  }

  private @Nullable Type type(Term term) {
    return switch (term) {
      case Term.Variable variable -> variables.get(variable.name());
      case Term.Named named -> LeafCodec.typeOf(named.value());
      case Term.Constant constant -> LeafCodec.typeOf(constant.value());
      case Term.Arithmetic _ -> Type.Basic.INT;
      case Term.Extremum extremum -> {
        Type left = type(extremum.left());
        Type right = type(extremum.right());
        yield left == null || right == null ? null : LeafCodec.commonType(left, right);
      }
      case Term.Call call ->
          functions
              .find(call.function())
              .map(function -> results(function, call.arguments()))
              .map(List::getFirst)
              .orElse(null);
      case Term.Tuple tuple -> {
        List<Type> elements = new ArrayList<>();
        for (Term element : tuple.elements()) {
          Type type = type(element);
          if (type == null) {
            yield null;
          }
          elements.add(type);
        }
        yield new Type.Tuple(elements);
      }
      case Term.Wildcard _, Term.Aggregate _ -> null;
      case Term.Sugar sugar -> throw sugar.unchecked();
    };
  }
}
