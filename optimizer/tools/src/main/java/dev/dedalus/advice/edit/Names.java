package dev.dedalus.advice.edit;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Term;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Names in the text of a program, where constants look like variables. */
public final class Names {
  private static final int LISTED = 3;

  private Names() {}

  /** Parameters and constants. */
  static Set<String> constants(ParsedProgram program) {
    Set<String> names = new HashSet<>();
    program.parameters().forEach(parameter -> names.add(parameter.name()));
    program
        .declarations()
        .forEach(declaration -> {
          if (declaration instanceof Declaration.Const constant) {
            names.add(constant.name());
          }
        });
    return names;
  }

  /** Some names for a sentence: {@code `a`, `b` and `c`}. */
  public static String listed(Collection<String> names) {
    List<String> quoted = names.stream().limit(LISTED).map(name -> "`" + name + "`").toList();
    if (names.size() > LISTED) {
      return String.join(", ", quoted) + " and " + (names.size() - LISTED) + " more";
    }
    int last = quoted.size() - 1;
    return last < 1
        ? String.join("", quoted)
        : String.join(", ", quoted.subList(0, last)) + " and " + quoted.get(last);
  }

  /** Returns the name, with a number if it is taken. */
  static String fresh(String name, Set<String> taken) {
    String free = name;
    for (int i = 2; taken.contains(free); i++) {
      free = name + i;
    }
    return free;
  }

  static <T> List<T> appended(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /** The literals among the items of a body. */
  static Stream<BodyItem.Literal> literals(List<? extends BodyItem> body) {
    return body.stream()
        .filter(BodyItem.Literal.class::isInstance)
        .map(BodyItem.Literal.class::cast);
  }

  /** A literal with another relation and other columns. */
  static BodyItem.Literal literal(BodyItem.Literal literal, String name, List<Term> arguments) {
    return new BodyItem.Literal(
        literal.negated(), literal.fresh(), name, arguments, literal.rows(), literal.span());
  }
}
