package dev.dedalus.cli.lsp;

import dev.dedalus.syntax.Declaration;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/**
 * A name that a program defines.
 *
 * @param component the component or test in which it is visible, or empty text if it is global
 * @param file the path of the file that defines it, or {@code library:} and a name
 */
record Symbol(
    String name, String component, CompletionItemKind kind, Declaration declaration, String file) {
  /** Returns the declared columns. */
  List<Declaration.Column> columns() {
    return switch (declaration) {
      case Declaration.Table table -> table.columns();
      case Declaration.Request request -> request.columns();
      case Declaration.Reply reply ->
          Stream.concat(reply.writtenColumns().stream(), reply.rows().stream()).toList();
      case Declaration.Channel channel ->
          Stream.concat(channel.columns().stream(), channel.rows().stream()).toList();
      default -> List.of();
    };
  }

  /** Whether rules or facts define it, so that its types are inferred. */
  boolean isDerived() {
    return declaration instanceof Declaration.RuleStatement
        || declaration instanceof Declaration.Fact;
  }
}
