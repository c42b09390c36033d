package dev.dedalus.advice.edit;

import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.CheckResult;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.IncludedTexts;
import dev.dedalus.syntax.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prepares programs for edits, and shows what an edit has changed. */
public final class Edits {
  private Edits() {}

  public static CandidateEdit start(String text) {
    return start(text, new LibraryFiles());
  }

  static CandidateEdit start(String text, IncludedTexts files) {
    CheckResult result =
        Checker.check(Parser.parse("p", text).program().orElseThrow(), Map.of(), files);
    CheckedProgram program =
        result.program().orElseThrow(() -> new AssertionError(result.diagnostics()));
    return CandidateEdit.of(program, ProgramTexts.of(program, files, Set.of()));
  }

  static CandidateEdit corpus(String name) throws IOException {
    return start(Files.readString(Path.of("../corpus", name + ".ded")));
  }

  /** The new and changed lines, without their indentation. */
  static List<String> lines(CandidateEdit original, CandidateEdit edit) {
    return edit.editable().textsChangedFrom(original.editable()).stream()
        .flatMap(text -> text.hunks().stream())
        .flatMap(hunk -> hunk.added().stream())
        .map(String::strip)
        .toList();
  }

  static List<String> summaries(List<CandidateEdit> edits) {
    return edits.stream().map(CandidateEdit::summary).toList();
  }
}
