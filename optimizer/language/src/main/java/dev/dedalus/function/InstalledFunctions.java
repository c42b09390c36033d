package dev.dedalus.function;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.regex.Pattern;

/** Finds a user's functions in the jars of the class path. */
final class InstalledFunctions {
  /** Of functions, and of failures to load one. */
  private static final int MOST = 1000;

  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private final List<ProgramFunction> functions = new ArrayList<>();
  private final List<String> broken = new ArrayList<>();
  private final Map<Path, List<String>> hashesByJar = new HashMap<>();

  private InstalledFunctions() {}

  /** Those that a class loader finds, in its order. */
  static InstalledFunctions find(ClassLoader loader) {
    InstalledFunctions installed = new InstalledFunctions();
    installed.load(ServiceLoader.load(ProgramFunction.class, loader).iterator());
    return installed;
  }

  /** Those that can be used. */
  List<ProgramFunction> functions() {
    return functions;
  }

  /** One sentence for each that cannot. */
  List<String> broken() {
    return broken;
  }

  private void load(Iterator<ProgramFunction> services) {
    boolean more = true;
    while (more && functions.size() + broken.size() < MOST) {
      try {
        more = services.hasNext();
        if (more) {
          add(services.next());
        }
      } catch (ServiceConfigurationError | LinkageError e) {
        // The loader goes on behind the one that failed.
        broken.add(String.valueOf(e.getMessage()));
      }
    }
    if (more) {
      broken.add("more than " + MOST + " functions are installed; the rest are ignored");
    }
  }

  private void add(ProgramFunction function) {
    String origin = function.getClass().getName();
    try {
      Guarded guarded = Guarded.of(function, jarHashes(function));
      if (!NAME.matcher(guarded.name()).matches()) {
        broken.add(origin + ": `" + guarded.name() + "` is not a valid function name");
      } else if (guarded.results().isEmpty()) {
        broken.add(origin + ": `" + guarded.name() + "` declares no result types");
      } else if (!(guarded.cost() >= 0 && guarded.cost() < Double.POSITIVE_INFINITY)) {
        broken.add(
            origin + ": `" + guarded.name() + "` declares an invalid cost: " + guarded.cost());
      } else {
        functions.add(guarded);
      }
    } catch (IOException | RuntimeException e) {
      broken.add(origin + ": " + e);
    }
  }

  /** Reads a jar when its classes are loaded, because a build may overwrite the file later. */
  private List<String> jarHashes(ProgramFunction function) throws IOException {
    Optional<Path> jar = JarHashes.locate(function.getClass());
    if (jar.isPresent() && !hashesByJar.containsKey(jar.get())) {
      hashesByJar.put(jar.get(), JarHashes.of(jar.get()));
    }
    return jar.map(hashesByJar::get).orElse(List.of());
  }
}
