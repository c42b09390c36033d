package dev.dedalus.syntax;

import java.util.List;

/**
 * A program as written.
 *
 * @param file the name that diagnostics print
 * @param text the whole text, for the lines that diagnostics quote
 * @param name the name after {@code program}
 * @param parameters in order
 * @param declarations everything after the program's head, in order
 */
public record ParsedProgram(
    String file,
    String text,
    String name,
    List<Declaration.Parameter> parameters,
    List<Declaration> declarations) {
  public ParsedProgram {
    parameters = List.copyOf(parameters);
    declarations = List.copyOf(declarations);
  }

  /** Returns this program with other declarations. */
  public ParsedProgram withDeclarations(List<Declaration> other) {
    return new ParsedProgram(file, text, name, parameters, other);
  }

  /** Returns the top-level declarations of one kind, in order. */
  public <T extends Declaration> List<T> declarations(Class<T> kind) {
    return declarations.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the statements of one kind in the component of this name, in order. */
  public <T extends Declaration> List<T> statements(String component, Class<T> kind) {
    return declarations(Declaration.Component.class).stream()
        .filter(one -> one.name().equals(component))
        .flatMap(one -> one.statements(kind).stream())
        .toList();
  }
}
