package dev.dedalus.cli.lsp;

import dev.dedalus.inputs.FolderFiles;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.eclipse.lsp4j.CompletionItemKind;

/** The names of a text and of the files that it includes, even if it has syntax errors. */
final class SymbolIndex {
  private static final int FILES_MAX = 200;

  private final List<Symbol> symbols = new ArrayList<>();

  /** The component or test that starts at each line, or empty text where the top level resumes. */
  private final NavigableMap<Integer, String> scopes = new TreeMap<>(Map.of(0, ""));

  private int files;

  SymbolIndex(String file, String text) {
    ParsedProgram program = Parser.outline(file, text);
    for (Declaration.Parameter one : program.parameters()) {
      add(
          new Declaration.Const(
              one.name(), one.defaultValue().orElse(new Term.Wildcard(one.span())), one.span()),
          "",
          "",
          file);
    }
    for (Declaration statement : program.declarations()) {
      switch (statement) {
        case Declaration.Component component ->
            addScope(component.name(), statement, component.body(), file);
        case Declaration.Test test ->
            addScope(
                "test " + test.name(),
                statement,
                test.rules().stream().<Declaration>map(Declaration.RuleStatement::new).toList(),
                file);
        default -> addScope("", statement, List.of(statement), file);
      }
    }
  }

  private void addScope(String name, Declaration start, List<Declaration> statements, String file) {
    scopes.put(start.span().line(), name);
    statements.forEach(one -> add(one, name, "", file));
  }

  private void add(Declaration statement, String component, String prefix, String file) {
    BiConsumer<String, CompletionItemKind> define =
        (name, kind) -> symbols.add(new Symbol(prefix + name, component, kind, statement, file));
    switch (statement) {
      case Declaration.Table one -> define.accept(one.name(), CompletionItemKind.Struct);
      case Declaration.Request one -> define.accept(one.name(), CompletionItemKind.Event);
      case Declaration.Reply one -> define.accept(one.name(), CompletionItemKind.Event);
      case Declaration.Channel one -> define.accept(one.name(), CompletionItemKind.Event);
      case Declaration.Timer one -> define.accept(one.name(), CompletionItemKind.Event);
      case Declaration.TypeAlias one -> define.accept(one.name(), CompletionItemKind.Class);
      case Declaration.Const one -> define.accept(one.name(), CompletionItemKind.Constant);
      case Declaration.Function one -> define.accept(one.name(), CompletionItemKind.Function);
      case Declaration.Fact one -> define.accept(one.relation(), CompletionItemKind.Struct);
      case Declaration.RuleStatement(Rule rule) ->
          define.accept(rule.head().relation(), CompletionItemKind.Struct);
      case Declaration.Include one -> include(one, component, prefix, file);
      default -> {}
    }
  }

  private void include(Declaration.Include include, String component, String prefix, String file) {
    String inner = include.prefix().isEmpty() ? prefix : prefix + include.prefix() + "::";
    if (files++ < FILES_MAX
        && new FolderFiles().find(file, include.file())
            instanceof IncludedTexts.Present(IncludedText text)) {
      Parser.outline(text.name(), text.text())
          .declarations()
          .forEach(one -> add(one, component, inner, text.name()));
    }
  }

  /**
   * Returns the definitions of each name that is visible at a line, from 1. A declaration hides the
   * rules for its relation.
   */
  SortedMap<String, List<Symbol>> visibleAt(int line) {
    String scope = scopes.floorEntry(line).getValue();
    SortedMap<String, List<Symbol>> visible = new TreeMap<>();
    for (Symbol symbol : symbols) {
      boolean isOwn = symbol.component().isEmpty() || symbol.component().equals(scope);
      if (isOwn || (scope.startsWith("test ") && !symbol.component().startsWith("test "))) {
        visible
            .computeIfAbsent(
                isOwn ? symbol.name() : symbol.component() + "::" + symbol.name(),
                _ -> new ArrayList<>())
            .add(symbol);
      }
    }
    visible.values().stream()
        .filter(all -> !all.stream().allMatch(Symbol::isDerived))
        .forEach(all -> all.removeIf(Symbol::isDerived));
    return visible;
  }
}
