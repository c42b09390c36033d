package dev.dedalus.function;

import dev.dedalus.encoding.UniformValues;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * {@code self::set_with(set, element)}, from which the checker builds a set literal that is no
 * constant.
 */
public record SetInsertion() implements GenericFunction {
  @Override
  public String name() {
    return "set_with";
  }

  @Override
  public List<Optional<Type>> arguments() {
    return Collections.nCopies(2, Optional.empty());
  }

  /** Returns the result type for a string. */
  @Override
  public List<Type> results() {
    return List.of(new Type.SetOf(Type.Basic.STRING));
  }

  @Override
  public Optional<Type> result(List<Type> arguments) {
    return Optional.of(arguments.getFirst()).filter(new Type.SetOf(arguments.getLast())::equals);
  }

  @Override
  public String takes() {
    return "a set and a value of its element type";
  }

  @Override
  public Optional<List<Value>> apply(List<Value> arguments) {
    if (!(arguments.getFirst() instanceof Value.SetValue(List<Value> elements))) {
      return Optional.empty();
    }
    List<Value> all = new ArrayList<>(elements);
    all.add(arguments.getLast());
    return UniformValues.haveOneType(all)
        ? Optional.of(List.of(new Value.SetValue(all)))
        : Optional.empty();
  }
}
