package dev.dedalus.cli.lsp;

import dev.dedalus.cli.input.InputReader;
import dev.dedalus.cli.terminal.CommandException;
import dev.dedalus.crds.DedalusProtocol;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ReadResult;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.ImplicitFunctions;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Finding;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.syntax.Span;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticRelatedInformation;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/** An open program, included file or manifest. Used by one thread. */
final class Document {
  private static final Pattern NAME = Pattern.compile("\\w++(::\\w*+)*+");
  private static final Pattern INLINE = Pattern.compile("( *)inline: *\\|.*");

  /**
   * Text that ends where the name of a column can follow: after a relation's opening brace, or
   * after a comma within its braces.
   */
  private static final Pattern BEFORE_COLUMN =
      Pattern.compile("(?<![\\w:])(\\w[\\w:]*+)(@\\w+)?\\{([^{}]*[,|])?\\s*$");

  private static final int CONTEXT_LINES = 5;

  private final String uri;
  private final String file;
  private final boolean isManifest;
  private String text = "";
  private List<String> lines = List.of();

  /** The latest version without errors, which has the inferred types. */
  private Optional<CheckedProgram> typed = Optional.empty();

  Document(String uri) {
    this.uri = uri;
    String path = uri.startsWith("file:") ? URI.create(uri).getPath() : "untitled";
    this.isManifest = path.matches("(?i).*\\.ya?ml");
    this.file = isManifest || path.endsWith(".ded") ? path : path + ".ded";
  }

  String uri() {
    return uri;
  }

  void setText(String whole) {
    text = whole;
    lines = isManifest ? inlineProgram(whole) : whole.lines().toList();
  }

  /** Blanks the lines around a manifest's program, so that all positions stay the same. */
  private static List<String> inlineProgram(String manifest) {
    List<String> program = new ArrayList<>();
    Optional<String> indent = Optional.empty();
    for (String line : manifest.lines().toList()) {
      indent = indent.filter(spaces -> line.isBlank() || line.startsWith(spaces));
      program.add(indent.isPresent() ? line : "");
      indent =
          indent.or(() ->
              Optional.of(INLINE.matcher(line))
                  .filter(Matcher::matches)
                  .map(key -> key.group(1) + " "));
    }
    return program;
  }

  /**
   * Checks the text. An included file has a meaning only in its program, so only its syntax is
   * checked.
   */
  List<Diagnostic> check() {
    SourceText source = new SourceText(file, text);
    if (isManifest && !text.contains(DedalusProtocol.KIND)) {
      return List.of();
    }
    if (!isManifest && isIncluded()) {
      return Finding.of(source, Parser.statements(new IncludedText(file, text)).diagnostics())
          .stream()
          .map(this::diagnostic)
          .toList();
    }
    try {
      ReadResult read = InputReader.read(source, Map.of());
      read.inputs()
          .map(Inputs::program)
          .ifPresent(program ->
              typed = Optional.of(program.service().map(ReplicatedService::typed).orElse(program)));
      return read.findings().stream()
          .filter(one -> one.error() || one.source().name().equals(file))
          .map(this::diagnostic)
          .toList();
    } catch (CommandException unreadable) {
      return List.of(new Diagnostic(range(Span.NONE), String.valueOf(unreadable.getMessage())));
    }
  }

  private boolean isIncluded() {
    ParsedProgram outline = Parser.outline(file, text);
    return outline.name().isEmpty() && outline.declarations(Declaration.Component.class).isEmpty();
  }

  private Diagnostic diagnostic(Finding finding) {
    boolean isHere = finding.source().name().equals(file);
    String message =
        (isHere ? "" : finding.source().name() + ":" + finding.span().line() + ": ")
            + finding.message()
            + finding.help().map("\nhelp: "::concat).orElse("");
    Diagnostic diagnostic =
        new Diagnostic(
            range(isHere ? finding.span() : Span.NONE),
            message,
            finding.error() ? DiagnosticSeverity.Error : DiagnosticSeverity.Warning,
            "dedalus",
            finding.code());
    diagnostic.setRelatedInformation(
        finding.related().stream()
            .flatMap(other ->
                location(other.source().name(), other.span())
                    .map(at -> new DiagnosticRelatedInformation(at, other.message()))
                    .stream())
            .toList());
    return diagnostic;
  }

  private static Range range(Span span) {
    int line = Math.max(0, span.line() - 1);
    int column = Math.max(0, span.column() - 1);
    return new Range(new Position(line, column), new Position(line, column + span.length()));
  }

  /** A file of the library has no location. */
  private Optional<Location> location(String name, Span span) {
    return name.equals(file)
        ? Optional.of(new Location(uri, range(span)))
        : Optional.of(Path.of(name))
            .filter(Files::exists)
            .map(path -> new Location(path.toUri().toString(), range(span)));
  }

  private SortedMap<String, List<Symbol>> visibleAt(Position at) {
    return new SymbolIndex(file, String.join("\n", lines)).visibleAt(at.getLine() + 1);
  }

  private String line(int index) {
    return index >= 0 && index < lines.size() ? lines.get(index) : "";
  }

  private Optional<MatchResult> nameAt(Position at) {
    return NAME.matcher(line(at.getLine()))
        .results()
        .filter(name -> name.start() <= at.getCharacter() && at.getCharacter() <= name.end())
        .findFirst();
  }

  /** A variable can have the name of a relation, and a bracket tells them apart. */
  private List<Symbol> symbolsAt(Position at) {
    return nameAt(at)
        .map(name -> {
          boolean isRelation =
              line(at.getLine()).substring(name.end()).matches("\\s*[({@].*")
                  || line(at.getLine()).substring(0, name.start()).matches(".*(->|keeps ).*");
          return visibleAt(at).getOrDefault(name.group(), List.of()).stream()
              .filter(one ->
                  isRelation
                      || one.kind() == CompletionItemKind.Constant
                      || one.kind() == CompletionItemKind.Class)
              .toList();
        })
        .orElse(List.of());
  }

  List<Location> definitions(Position at) {
    return symbolsAt(at).stream()
        .flatMap(one -> location(one.file(), one.declaration().span()).stream())
        .toList();
  }

  /** Returns the columns and types of the name at a position. */
  Optional<String> describe(Position at) {
    return symbolsAt(at).stream().findFirst().map(this::signature);
  }

  private String signature(Symbol symbol) {
    return typed.filter(_ -> symbol.isDerived()).stream()
        .flatMap(program -> program.components().stream())
        .filter(one -> one.name().equals(symbol.component()))
        .flatMap(one -> Stream.ofNullable(one.relations().get(symbol.name())))
        .findFirst()
        .map(relation ->
            relation.columns().stream()
                .map(column -> column.type().toString())
                .collect(Collectors.joining(", ", symbol.name() + "(", ")")))
        .orElseGet(() -> Printer.print(symbol.declaration()));
  }

  /**
   * Returns the columns of the enclosing relation, or else all names and keywords. The editor
   * filters them.
   */
  List<CompletionItem> completions(Position at) {
    String line = line(at.getLine());
    if (isManifest && line.isEmpty()) {
      return List.of();
    }
    int start =
        nameAt(at).map(MatchResult::start).orElse(Math.min(at.getCharacter(), line.length()));
    Range typedSoFar = new Range(new Position(at.getLine(), start), at);
    SortedMap<String, List<Symbol>> visible = visibleAt(at);
    Matcher braces =
        BEFORE_COLUMN.matcher(
            IntStream.range(at.getLine() - CONTEXT_LINES, at.getLine())
                    .mapToObj(this::line)
                    .collect(Collectors.joining(" "))
                + " "
                + line.substring(0, start));
    List<Symbol> enclosing =
        braces.find() ? visible.getOrDefault(braces.group(1), List.of()) : List.of();
    List<CompletionItem> items = new ArrayList<>();
    if (enclosing.isEmpty()) {
      visible.forEach((name, all) ->
          items.add(item(name, all.getFirst().kind(), signature(all.getFirst()), typedSoFar)));
      ImplicitFunctions.NAMES.forEach(
          name -> items.add(item(name, CompletionItemKind.Function, "", typedSoFar)));
      Parser.keywords()
          .forEach(word -> items.add(item(word, CompletionItemKind.Keyword, "", typedSoFar)));
    } else {
      enclosing
          .getFirst()
          .columns()
          .forEach(column ->
              items.add(
                  item(
                      column.name(),
                      CompletionItemKind.Field,
                      Printer.print(column.type()),
                      typedSoFar)));
    }
    return Collections.unmodifiableList(items);
  }

  private static CompletionItem item(
      String name, CompletionItemKind kind, String detail, Range replaced) {
    CompletionItem item = new CompletionItem(name);
    item.setKind(kind);
    item.setDetail(detail);
    item.setTextEdit(Either.forLeft(new TextEdit(replaced, name)));
    return item;
  }
}
