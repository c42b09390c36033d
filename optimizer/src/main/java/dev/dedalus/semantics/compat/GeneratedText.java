package dev.dedalus.semantics.compat;

import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.replicated.GeneratedRules;
import dev.dedalus.semantics.replicated.Names;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.ParsedStatements;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects generated statements as text. In that text, {@code $} stands for {@link Names#PREFIX}.
 */
final class GeneratedText {

  /** The file that traces and errors name for a generated statement. */
  private static final String FILE = "generated";

  private final SequencedSet<String> globals = new LinkedHashSet<>();
  private final List<String> body = new ArrayList<>();

  /** Adds a statement for the top level, unless it is there already. */
  void global(String statement) {
    globals.add(statement);
  }

  /** Adds a statement of the component. */
  void add(String statement) {
    body.add(statement);
  }

  /** Adds a rule. Empty items are left out. */
  void rule(String head, String arrow, String... items) {
    add(head + " " + arrow + " " + list((Object[]) items) + ".");
  }

  /** Adds a rule that never fires, if no rule derives the head's relation, which others read. */
  void atLeast(String head, String... items) {
    String relation = head.substring(0, head.indexOf('(') + 1);
    if (body.stream().noneMatch(statement -> statement.startsWith(relation))) {
      rule(head, ":-", "$sweep()", "!$sweep()", list((Object[]) items));
    }
  }

  /** Returns a literal. Each column is a value or a list of values. */
  static String atom(String relation, Object... columns) {
    return relation + "(" + list(columns) + ")";
  }

  private static String list(Object... parts) {
    return Stream.of(parts)
        .flatMap(part -> part instanceof List<?> many ? many.stream() : Stream.of(part))
        .map(String::valueOf)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Returns the variables {@code x1, x2, ..} for some columns. */
  static List<String> variables(List<?> columns) {
    return IntStream.rangeClosed(1, columns.size()).mapToObj(i -> "x" + i).toList();
  }

  /** Returns the functions that convert between these columns and bytes. */
  Packing packing(String name, List<Relation.Column> columns) {
    return new Packing("self::" + name, columns.stream().map(Relation.Column::type).toList());
  }

  /** The canonical bytes of any number of values. Its functions are declared when they are used. */
  final class Packing {
    private final String name;
    private final List<Type> types;

    private Packing(String name, List<Type> types) {
      this.name = name;
      this.types = types;
    }

    /** Returns an expression for the bytes. */
    String pack(List<String> values) {
      return types.isEmpty() ? "0x" : call("pack", "(v: %s) -> (b: bytes)", tuple(values));
    }

    /** Returns an item that binds variables to the values in some bytes. */
    String unpack(List<String> variables, String bytes) {
      return types.isEmpty()
          ? ""
          : tuple(variables) + " = " + call("unpack", "(b: bytes) -> (v: %s)", bytes);
    }

    /** Returns an expression for the number of bytes. */
    String size(List<String> values) {
      return types.isEmpty() ? "0" : call("byte_size", "(v: %s) -> (n: int)", tuple(values));
    }

    /** Whether the values can have any size. */
    boolean isUnbounded() {
      return types.stream().anyMatch(GeneratedText::isUnbounded);
    }

    private String call(String function, String signature, String argument) {
      global("function " + name + "::" + function + signature.formatted(tuple(types)) + " pure;");
      return name + "::" + function + "(" + argument + ")";
    }
  }

  private static boolean isUnbounded(Type type) {
    return switch (type) {
      case Type.Basic basic -> basic == Type.Basic.STRING || basic == Type.Basic.BYTES;
      case Type.Tuple tuple -> tuple.elements().stream().anyMatch(GeneratedText::isUnbounded);
      case Type.SetOf _ -> true;
    };
  }

  private static String tuple(List<?> elements) {
    return elements.size() == 1 ? list(elements) : "(" + list(elements) + ")";
  }

  /** Parses the statements, and adds them to an expansion. */
  void addTo(GeneratedRules out) {
    parse(List.copyOf(globals)).forEach(out::global);
    parse(body).forEach(out::add);
  }

  private static List<Declaration> parse(List<String> statements) {
    String text = String.join("\n", statements).replace("$", Names.PREFIX);
    ParsedStatements parsed = Parser.statements(new IncludedText(FILE, text));
    if (!parsed.diagnostics().isEmpty()) {
      throw new IllegalStateException(
          "invalid generated text: " + parsed.diagnostics().getFirst().message());
    }
    return parsed.statements();
  }
}
