package dev.dedalus.operator.validate;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.dedalus.library.LibraryRevision;
import dev.dedalus.operator.InMemoryProtocol;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.check.CheckResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CheckedProgramsTest {
  private final CheckedPrograms programs = new CheckedPrograms();

  private CheckedProgram check(String spec) {
    String manifest =
        "apiVersion: dedalus.dev/v1alpha1\nkind: DedalusProtocol\nmetadata: {name: a}\nspec: {"
            + spec
            + "}";
    Validated validated =
        Validation.of(
            new InMemoryProtocol(manifest).fetch(),
            LibraryRevision.LATEST,
            new LibraryUpdates(),
            programs);
    return assertInstanceOf(Validated.Valid.class, validated).inputs().program();
  }

  @Test
  void onlyAChangedProgramIsCheckedAgain() {
    String store = "program: {library: kv}, goals: {maxPods: 20}";
    var first = check(store).source();
    assertSame(first, check(store.replace("20", "30")).source());
    assertNotSame(first, check(store + ", parameters: {f: 2}").source());
    assertNotSame(first, check(store.replace("kv", "kv, libraryRevision: 1")).source());
    assertNotSame(first, check(store.replace("kv", "log")).source());
  }

  @Test
  void theOldestResultsAreEvicted() {
    Supplier<CheckResult> check = () -> new CheckResult(Optional.empty(), List.of());
    CheckResult first = programs.of("first", check);
    assertSame(first, programs.of("first", check));
    for (int i = 0; i < CheckedPrograms.CHARACTERS_MAX / CheckedPrograms.ENTRY_CHARACTERS; i++) {
      programs.of("other-" + i, check);
    }
    assertNotSame(first, programs.of("first", check));
  }
}
