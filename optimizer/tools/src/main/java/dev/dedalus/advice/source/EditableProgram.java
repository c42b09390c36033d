package dev.dedalus.advice.source;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.semantics.notation.Notation;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Diagnostic;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A valid program together with its author's texts.
 *
 * <p>An edit changes the {@link #tree}. The change is written into the texts, which are then parsed
 * and checked again. So the program that is planned and tested is exactly the one that the author
 * gets.
 */
public final class EditableProgram {
  private final ProgramTexts texts;
  private final CheckedProgram checked;
  private final ParsedProgram written;
  private final ParsedProgram tree;

  /** The author's files by name, without those of the library. */
  private final SequencedMap<String, OwnFile> files = new LinkedHashMap<>();

  /** A text, and the prefix that its names have in the tree. */
  private record OwnFile(String text, String prefix) {}

  /** Pairs a program with the texts from which it was checked. */
  public EditableProgram(CheckedProgram checked, ProgramTexts texts) {
    this.texts = texts;
    this.checked = checked;
    ParsedProgram main = Parser.outline(texts.main().name(), texts.main().text());
    this.written = Checker.withIncludedStatements(main, texts.files());
    this.tree = ColumnNotation.positional(written);
    files.put(main.file(), new OwnFile(main.text(), ""));
    main.declarations(Declaration.Component.class)
        .forEach(one -> addIncluded(main.file(), "", one.body()));
  }

  private void addIncluded(String from, String outerPrefix, List<Declaration> statements) {
    for (Declaration statement : statements) {
      if (statement instanceof Declaration.Include(String path, String name, _)
          && !path.startsWith(LibraryFiles.FOLDER)
          && texts.files().find(from, path) instanceof IncludedTexts.Present(IncludedText file)) {
        String prefix = name.isEmpty() ? outerPrefix : outerPrefix + name + "::";
        if (files.putIfAbsent(file.name(), new OwnFile(file.text(), prefix)) == null) {
          addIncluded(file.name(), prefix, Parser.statements(file).statements());
        }
      }
    }
  }

  public CheckedProgram checked() {
    return checked;
  }

  /** Returns the program as if no channel were reliable, so that it has no rules for that. */
  public CheckedProgram withOrdinaryChannels() {
    boolean isExpanded =
        checked.service().isEmpty()
            && written.declarations(Declaration.Channel.class).stream()
                .anyMatch(channel -> channel.reliable().isPresent());
    return isExpanded
        ? Checker.checkLowered(Notation.lower(written, false).program(), checked.parameters())
            .program()
            .orElseThrow()
        : checked;
  }

  /**
   * The statements as written, with those of included files, and with named columns in their
   * positions.
   */
  public ParsedProgram tree() {
    return tree;
  }

  /**
   * Returns the program with other statements. A changed statement must keep its span. The result
   * is empty if it has errors, or if the author's files cannot express it, as with a change of the
   * library.
   */
  public Optional<EditableProgram> with(List<Declaration> declarations) {
    return rewritten(ColumnNotation.named(tree.withDeclarations(declarations), written));
  }

  /** Sets a parameter where it is set now: outside the program, or else in its default. */
  public Optional<EditableProgram> withParameter(String name, Value value) {
    if (texts.parameters().containsKey(name)) {
      Map<String, Value> parameters = new TreeMap<>(texts.parameters());
      parameters.put(name, value);
      return check(new ProgramTexts(texts.main(), texts.files(), parameters));
    }
    Optional<Term> constant = Optional.of(new Term.Constant(value, Span.NONE));
    List<Declaration.Parameter> parameters =
        written.parameters().stream()
            .map(one ->
                one.name().equals(name)
                    ? new Declaration.Parameter(
                        name, one.type(), constant, one.bounds(), one.span())
                    : one)
            .toList();
    return rewritten(
        new ParsedProgram(
            written.file(), written.text(), written.name(), parameters, written.declarations()));
  }

  private Optional<EditableProgram> rewritten(ParsedProgram wanted) {
    Map<String, String> changed = new HashMap<>();
    List<PrintedStatement> before = PrintedStatement.of(written);
    List<PrintedStatement> after = PrintedStatement.of(wanted);
    files.forEach((name, file) -> {
      Optional<String> included = Optional.of(name).filter(_ -> !name.equals(written.file()));
      changed.put(
          name, new FileRewriter(included, file.text(), file.prefix(), before).rewrite(after));
    });
    return check(texts.with(changed))
        .filter(next -> Printer.print(next.written).equals(Printer.print(wanted)));
  }

  private Optional<EditableProgram> check(ProgramTexts next) {
    return Parser.parse(next.main().name(), next.main().text())
        .program()
        .map(parsed -> Checker.check(parsed, next.parameters(), next.files()))
        .filter(result -> result.diagnostics().stream().noneMatch(Diagnostic::isRefusal))
        .flatMap(CheckResult::program)
        .map(program ->
            new EditableProgram(checked.durable() ? program.logged() : program.ephemeral(), next));
  }

  /** Lists the files that differ from those of an earlier version. */
  public List<TextDiff> textsChangedFrom(EditableProgram original) {
    List<TextDiff> diffs = new ArrayList<>();
    original.files.forEach((name, file) ->
        diffs.add(new TextDiff(name, file.text(), files.getOrDefault(name, file).text())));
    return diffs.stream().filter(diff -> !diff.before().equals(diff.after())).toList();
  }

  /** Returns the new values of the parameters that are set outside the program. */
  public SortedMap<String, Value> parametersChangedFrom(EditableProgram original) {
    SortedMap<String, Value> changed = new TreeMap<>(texts.parameters());
    changed.entrySet().removeAll(original.texts.parameters().entrySet());
    return changed;
  }
}
