package dev.dedalus.certificate;

import dev.dedalus.syntax.Declaration;
import java.util.Set;
import java.util.TreeSet;

/** The names that look like variables in a rule, but denote parameters or constants. */
final class Constants {
  private Constants() {}

  /** The names of all parameters and constants of the program. */
  static Set<String> of(PartView view) {
    Set<String> names = new TreeSet<>();
    view.placement().program().source().parameters().forEach(known -> names.add(known.name()));
    view.placement().program().source().declarations().stream()
        .filter(Declaration.Const.class::isInstance)
        .map(Declaration.Const.class::cast)
        .forEach(known -> names.add(known.name()));
    return names;
  }
}
