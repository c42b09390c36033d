package dev.dedalus.cli.tune;

import dev.dedalus.advice.source.ProgramTexts;
import dev.dedalus.inputs.Inputs;
import dev.dedalus.inputs.ReadResult;
import java.util.Optional;
import java.util.Set;

/** Finds the texts of a program that its user can edit. */
public final class EditableTexts {
  private EditableTexts() {}

  /**
   * Returns empty for a program of the library.
   *
   * @param options the parameters that the command line sets
   */
  public static Optional<ProgramTexts> of(ReadResult reading, Set<String> options) {
    return reading
        .inputs()
        .map(Inputs::program)
        .flatMap(program -> {
          if (reading.manifest().isEmpty()) {
            boolean isStoredPlan = !reading.source().name().equals(program.source().file());
            return Optional.of(
                isStoredPlan
                    ? ProgramTexts.of(program)
                    : ProgramTexts.of(program, reading.files(), options));
          }
          return reading
              .manifest()
              .map(manifest -> manifest.protocol().spec())
              .filter(spec -> spec.program().library() == null)
              .map(spec -> ProgramTexts.of(program, reading.files(), spec.parameters().keySet()));
        });
  }
}
