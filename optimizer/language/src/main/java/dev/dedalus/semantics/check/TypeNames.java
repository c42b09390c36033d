package dev.dedalus.semantics.check;

import dev.dedalus.semantics.DeclaredTypes;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.DiagnosticCode;
import dev.dedalus.syntax.Suggestion;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.DeclaredType;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Names of types. A {@code type} statement may use those before it, so none contains itself; no
 * type has more than 256 parts.
 */
final class TypeNames {
  static final int MOST_PARTS = DeclaredTypes.PARTS_MAX;

  private final Map<String, Sized> known = new TreeMap<>();
  private final Map<String, Declaration.TypeAlias> declared = new HashMap<>();
  private final DeclaredTypes written;
  private final DiagnosticCollector report;

  TypeNames(List<Declaration> declarations, DiagnosticCollector report) {
    this.report = report;
    this.written = new DeclaredTypes(declarations);
    for (Type.Basic basic : Type.Basic.values()) {
      known.put(basic.name().toLowerCase(Locale.ROOT), new Sized(basic, 1));
    }
    for (Declaration declaration : declarations) {
      if (declaration instanceof Declaration.TypeAlias alias) {
        declare(alias);
      }
    }
  }

  private void declare(Declaration.TypeAlias alias) {
    Declaration.TypeAlias first = declared.putIfAbsent(alias.name(), alias);
    if (first != null) {
      report.add(
          DiagnosticCode.DUPLICATE,
          alias.span(),
          "type `" + alias.name() + "` is declared twice",
          "rename one of them",
          new Diagnostic.Related(first.span(), "declared here"));
    } else if (known.containsKey(alias.name()) || alias.name().equals("set")) {
      report.add(
          DiagnosticCode.DUPLICATE,
          alias.span(),
          "`" + alias.name() + "` is a built-in type",
          "give the type another name");
    } else {
      sized(alias.type()).ifPresent(type -> known.put(alias.name(), type));
    }
  }

  /** The type that a name denotes; absent after a diagnostic. */
  Optional<Type> resolve(TypeName name) {
    return sized(name).map(Sized::type);
  }

  private Optional<Sized> sized(TypeName name) {
    return switch (name) {
      case TypeName.Simple simple -> simple(simple);
      case TypeName.SetOf set ->
          sized(set.element())
              .map(element -> new Sized(new Type.SetOf(element.type()), element.parts() + 1))
              .filter(type -> checkSize(type, name));
      case TypeName.OptionalOf(var element, var span) ->
          sized(new TypeName.SetOf(element, span)).filter(_ -> checkNotOptional(element));
      case TypeName.ListOf(var element, var span) ->
          sized(
              new TypeName.SetOf(
                  new TypeName.Tuple(List.of(new TypeName.Simple("int", span), element), span),
                  span));
      case TypeName.RecordOf(var members, var span) -> {
        List<TypeName> types = members.stream().map(Declaration.Column::type).toList();
        yield (types.size() == 1
                ? sized(types.getFirst()).map(only -> new Sized(only.type(), only.parts() + 1))
                : sized(new TypeName.Tuple(types, span)))
            .filter(type -> checkDistinct(members) && checkSize(type, name));
      }
      case TypeName.Tuple tuple -> {
        List<Type> elements = new ArrayList<>();
        int parts = 1;
        for (TypeName element : tuple.elements()) {
          Optional<Sized> type = sized(element);
          type.ifPresent(found -> elements.add(found.type()));
          parts += type.map(Sized::parts).orElse(0);
        }
        yield elements.size() < tuple.elements().size()
            ? Optional.empty()
            : Optional.of(new Sized(new Type.Tuple(elements), parts))
                .filter(type -> checkSize(type, name));
      }
    };
  }

  private boolean checkNotOptional(TypeName element) {
    boolean isOptional = written.of(element).kind() == DeclaredType.Kind.OPTIONAL;
    if (isOptional) {
      report.add(
          DiagnosticCode.TYPE_MISMATCH,
          element.span(),
          "this type is already optional",
          "remove one `?`; JSON has only one null");
    }
    return !isOptional;
  }

  private boolean checkSize(Sized type, TypeName name) {
    if (type.parts() > MOST_PARTS) {
      report.add(
          DiagnosticCode.TOO_LARGE,
          name.span(),
          "the type has more than " + MOST_PARTS + " parts",
          "use `bytes` for data that no rule inspects");
    }
    return type.parts() <= MOST_PARTS;
  }

  private Optional<Sized> simple(TypeName.Simple name) {
    Sized type = known.get(name.name());
    if (type == null && !declared.containsKey(name.name())) {
      report.add(
          DiagnosticCode.UNKNOWN_TYPE,
          name.span(),
          "unknown type `" + name.name() + "`",
          Suggestion.or(
              name.name(),
              known.keySet(),
              "use int, bool, string, bytes, node, client, a tuple, a record, set<T>, list<T>, T?, or a type"
                  + " declared by an earlier `type` statement"));
    }
    return Optional.ofNullable(type);
  }

  /** Whether all columns have different names, reporting those that do not. */
  boolean checkDistinct(List<Declaration.Column> columns) {
    Map<String, Declaration.Column> names = new HashMap<>();
    for (Declaration.Column column : columns) {
      Declaration.Column first = names.putIfAbsent(column.name(), column);
      if (first != null) {
        report.add(
            DiagnosticCode.DUPLICATE,
            column.span(),
            "two columns are named `" + column.name() + "`",
            "rename one of them",
            new Diagnostic.Related(first.span(), "declared here"));
      }
    }
    return names.size() == columns.size();
  }

  private record Sized(Type type, int parts) {}
}
