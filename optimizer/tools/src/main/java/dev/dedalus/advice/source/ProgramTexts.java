package dev.dedalus.advice.source;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.syntax.IncludedText;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.SourceText;
import dev.dedalus.value.Value;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The inputs from which a program is checked.
 *
 * @param parameters the values that the manifest or the command line sets
 */
public record ProgramTexts(SourceText main, IncludedTexts files, Map<String, Value> parameters) {
  public ProgramTexts {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
  }

  /**
   * Returns the texts of a program that includes only the library, such as that of a stored plan.
   */
  public static ProgramTexts of(CheckedProgram program) {
    return of(program, new LibraryFiles(), program.parameters().keySet());
  }

  /** Returns the texts of a program, given the names of the parameters that are set outside it. */
  public static ProgramTexts of(CheckedProgram program, IncludedTexts files, Set<String> given) {
    ParsedProgram written =
        program.service().map(ReplicatedService::written).orElse(program.source());
    Map<String, Value> parameters = new TreeMap<>(program.parameters());
    parameters.keySet().retainAll(given);
    return new ProgramTexts(new SourceText(written.file(), written.text()), files, parameters);
  }

  /** Returns a copy in which some files, given by their names, have other texts. */
  ProgramTexts with(Map<String, String> texts) {
    return new ProgramTexts(
        new SourceText(main.name(), texts.getOrDefault(main.name(), main.text())),
        (from, path) -> replaced(files.find(from, path), texts),
        parameters);
  }

  private static IncludedTexts.Found replaced(
      IncludedTexts.Found found, Map<String, String> texts) {
    return found instanceof IncludedTexts.Present(IncludedText(String name, String text))
        ? new IncludedTexts.Present(new IncludedText(name, texts.getOrDefault(name, text)))
        : found;
  }
}
