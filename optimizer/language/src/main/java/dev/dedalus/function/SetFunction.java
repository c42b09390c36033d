package dev.dedalus.function;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A function whose first argument is a set of any type. */
public record SetFunction(Kind kind) implements GenericFunction {
  /** The functions; programs write their names in lower case. */
  public enum Kind {
    /** {@code size(s) -> (n: int)}: the number of elements. */
    SIZE,
    /** {@code contains(s, x) -> (found: bool)}: whether {@code x} is an element. */
    CONTAINS
  }

  @Override
  public String name() {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public List<Optional<Type>> arguments() {
    return Collections.nCopies(kind == Kind.SIZE ? 1 : 2, Optional.empty());
  }

  @Override
  public List<Type> results() {
    return List.of(kind == Kind.SIZE ? Type.Basic.INT : Type.Basic.BOOL);
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return arguments.getFirst() instanceof Type.SetOf(Type element)
            && (kind == Kind.SIZE || element.equals(arguments.getLast()))
        ? Optional.of(results().getFirst())
        : Optional.empty();
  }

  @Override
  public String takes() {
    return kind == Kind.SIZE ? "a set" : "a set and a value of its element type";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    if (!(arguments.getFirst() instanceof Value.SetValue(List<Value> elements))) {
      return Optional.empty();
    }
    return Optional.of(
        List.of(
            switch (kind) {
              case SIZE -> Value.of(elements.size());
              case CONTAINS ->
                  Value.of(Collections.binarySearch(elements, arguments.getLast()) >= 0);
            }));
  }
}
