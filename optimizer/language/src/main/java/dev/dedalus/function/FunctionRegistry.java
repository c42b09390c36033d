package dev.dedalus.function;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The functions that programs may declare by name.
 *
 * <p>Users could install functions with the names of {@code byte_size} and of the {@link
 * GenericFunction generic functions} before the language had them, so an installed function takes
 * precedence over those. A name that starts with {@code self::} always means the language's
 * function, and so does every qualified name of {@code byte_size}.
 */
public final class FunctionRegistry {
  /** The qualifier of the language's own functions. */
  public static final String SELF = "self::";

  /** The qualifier of an installed function that has no value where it fails. */
  public static final String TRY = "self::try::";

  /** The qualifier of a function that returns whether an installed function fails. */
  public static final String THROWS = "self::throws::";

  /** The full names of the functions that only generated rules call. */
  public static final List<String> INTERNAL =
      StandardFunctions.internal().stream().map(one -> SELF + one.name()).toList();

  /** The functions of the language and those of the class path, found once. */
  public static final FunctionRegistry INSTALLED = in(FunctionRegistry.class.getClassLoader());

  private final Map<String, ProgramFunction> standard;
  private final SortedMap<String, ProgramFunction> functions;
  private final Map<String, List<String>> ambiguous;
  private final List<String> broken;
  private final Map<String, ProgramFunction> declared;
  private final Consumer<FunctionException> failures;
  private final ArithmeticMode arithmetic;
  private final Consumer<String> overflows;

  /**
   * A registry of the language's functions and these.
   *
   * @param installed a user's; where several have one name, or it is that of a function of the
   *     language that does not yield, none of them is used
   * @param broken what was installed and cannot be used, and why
   */
  private FunctionRegistry(List<ProgramFunction> installed, List<String> broken) {
    this.standard = new TreeMap<>();
    this.functions = new TreeMap<>();
    this.ambiguous = new TreeMap<>();
    this.broken = List.copyOf(broken);
    this.declared = Map.of();
    this.failures = _ -> {};
    this.arithmetic = ArithmeticMode.CHECKED;
    this.overflows = _ -> {};
    SortedMap<String, List<ProgramFunction>> named = new TreeMap<>();
    installed.forEach(each -> named.computeIfAbsent(each.name(), _ -> new ArrayList<>()).add(each));
    for (ProgramFunction each : StandardFunctions.all()) {
      standard.put(each.name(), each);
      List<ProgramFunction> found = named.computeIfAbsent(each.name(), _ -> new ArrayList<>());
      if (found.isEmpty() || !(each instanceof ByteSize || each instanceof GenericFunction)) {
        found.addFirst(each);
      }
    }
    StandardFunctions.internal().forEach(each -> standard.put(each.name(), each));
    named.forEach((name, found) -> {
      if (found.size() == 1) {
        functions.put(name, found.getFirst());
      } else {
        ambiguous.put(name, found.stream().map(FunctionRegistry::origin).toList());
      }
    });
  }

  private FunctionRegistry(
      FunctionRegistry base,
      Map<String, ProgramFunction> declared,
      Consumer<FunctionException> failures,
      ArithmeticMode arithmetic,
      Consumer<String> overflows) {
    this.standard = base.standard;
    this.functions = base.functions;
    this.ambiguous = base.ambiguous;
    this.broken = base.broken;
    this.declared = Map.copyOf(declared);
    this.failures = failures;
    this.arithmetic = arithmetic;
    this.overflows = overflows;
  }

  /** The functions of the language and those that a class loader finds. */
  public static FunctionRegistry in(ClassLoader loader) {
    InstalledFunctions installed = InstalledFunctions.find(loader);
    return new FunctionRegistry(installed.functions(), installed.broken());
  }

  /** Returns a registry in which these full names mean these functions. */
  public FunctionRegistry with(Map<String, ProgramFunction> byName) {
    return new FunctionRegistry(this, byName, failures, arithmetic, overflows);
  }

  /** Returns a registry for a program with this arithmetic. */
  public FunctionRegistry with(ArithmeticMode mode) {
    return mode == arithmetic
        ? this
        : new FunctionRegistry(this, declared, failures, mode, overflows);
  }

  /** Returns a registry that reports the failures which {@link #TRY} and {@link #THROWS} catch. */
  public FunctionRegistry reportingTo(Consumer<FunctionException> listener) {
    return new FunctionRegistry(this, declared, listener, arithmetic, overflows);
  }

  /** Returns a registry that reports the text of each checked operation that overflows. */
  public FunctionRegistry reportingOverflowsTo(Consumer<String> listener) {
    return new FunctionRegistry(this, declared, failures, arithmetic, listener);
  }

  /** The meaning of the arithmetic operators and of {@code sum}. */
  public ArithmeticMode arithmetic() {
    return arithmetic;
  }

  /** The listener of {@link #reportingOverflowsTo}. */
  public Consumer<String> overflows() {
    return overflows;
  }

  /**
   * The function of this name. Most qualifiers are ignored, so that a program can declare one
   * function for several types: {@code key::hash} is {@code hash}.
   */
  public Optional<ProgramFunction> find(String name) {
    if (declared.containsKey(name)) {
      return Optional.of(declared.get(name));
    }
    ProgramFunction plain = functions.get(unqualified(name));
    if (plain instanceof Guarded && (name.startsWith(TRY) || name.startsWith(THROWS))) {
      return Optional.of(new Attempt(plain, name.startsWith(THROWS), failures));
    }
    ProgramFunction own = standard.get(unqualified(name));
    boolean isOwn = name.startsWith(SELF) || (own instanceof ByteSize && name.contains("::"));
    return Optional.ofNullable(isOwn && own != null ? own : plain);
  }

  /** Whether a name means an installed function whose failure fails the step. */
  public boolean isCustom(String name) {
    return find(name).filter(Guarded.class::isInstance).isPresent();
  }

  /** Returns the {@link JarHashes} of the custom functions among some names, by plain name. */
  public SortedMap<String, List<String>> jarHashes(Collection<String> names) {
    SortedMap<String, List<String>> hashes = new TreeMap<>();
    for (String name : names) {
      ProgramFunction found = find(name).orElse(null);
      if ((found instanceof Attempt attempt ? attempt.function() : found) instanceof Guarded custom
          && !custom.jarHashes().isEmpty()) {
        hashes.put(custom.name(), custom.jarHashes());
      }
    }
    return hashes;
  }

  /** Whether a name means a built-in function whose first argument is a cryptographic key. */
  public boolean takesKey(String name) {
    return switch (find(name).orElse(null)) {
      case Sign _, Verify _, Sealing _ -> true;
      case null, default -> false;
    };
  }

  /** Whether a function can have no value for arguments of the right types. */
  public boolean isPartial(String name) {
    return switch (find(name).orElse(null)) {
      case Guarded _, Attempt _, Sealing _, Unpack _ -> true;
      case TextFunction text -> text.kind() == TextFunction.Kind.CONCAT;
      case StringFunction string -> string.kind() == StringFunction.Kind.TO_INT;
      case null, default -> false;
    };
  }

  /** All functions by name. */
  public SortedMap<String, ProgramFunction> functions() {
    return Collections.unmodifiableSortedMap(functions);
  }

  /** Who offers a name that several offer; empty for others. */
  public List<String> ambiguous(String name) {
    return ambiguous.getOrDefault(unqualified(name), List.of());
  }

  /** One sentence for each function that is installed and cannot be used. */
  public List<String> broken() {
    return broken;
  }

  private static String unqualified(String name) {
    return name.substring(name.lastIndexOf(':') + 1);
  }

  private static String origin(ProgramFunction function) {
    return function instanceof Guarded guarded
        ? guarded.function().getClass().getName()
        : "the language";
  }
}
