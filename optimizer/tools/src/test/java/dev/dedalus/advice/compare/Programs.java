package dev.dedalus.advice.compare;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.testing.Tested;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Programs, and edits of their text. */
final class Programs {
  private Programs() {}

  /** Returns a protocol of the corpus without its tests. */
  static String corpus(String name) {
    try {
      return Files.readString(Path.of("../corpus", name + ".ded")).replaceAll("(?s)\ntest .*", "");
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Applies pairs of an old and a new text. */
  static String edit(String text, String... replacements) {
    String edited = text;
    for (int index = 0; index < replacements.length; index += 2) {
      assertTrue(edited.contains(replacements[index]), replacements[index]);
      edited = edited.replace(replacements[index], replacements[index + 1]);
    }
    return edited;
  }

  static String sharded(String text, String key) {
    return text.replaceAll("(?m)^(request \\w+\\([^)]*\\))", "$1 sharded by " + key);
  }

  static Verdict compare(String original, String edited) {
    return new EditComparison(Tested.program(original), CancellationToken.NONE)
        .compare(Tested.program(edited));
  }

  /** Asserts the kind of a verdict, and a part of its text or history. */
  static void expect(Class<? extends Verdict> kind, String part, String original, String edited) {
    Verdict verdict = compare(original, edited);
    assertTrue(kind.isInstance(verdict) && verdict.toString().contains(part), verdict::toString);
  }
}
