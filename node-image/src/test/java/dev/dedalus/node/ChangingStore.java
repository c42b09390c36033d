package dev.dedalus.node;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.dedalus.admin.plan.PlanFile;
import dev.dedalus.history.Operation;
import dev.dedalus.history.Service;
import dev.dedalus.history.ShardedService;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import dev.dedalus.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A store of the library whose rules change in every migration. Whatever value a client sends,
 * {@code create} stores the version of the rules that execute it. A key's value must then never
 * change.
 *
 * @param store {@code kv} or {@code raft}
 */
record ChangingStore(ShardedService store, boolean splits) implements Service {
  private static final int KEYS = 12;
  private static final Map<ShardedService, String> WRITES =
      Map.of(
          ShardedService.KV, "(written\\(k, s, )v(, true\\) +:\\+ creates\\(s, _, _, k, )v",
          ShardedService.RAFT, "(data\\(k, s, )v(\\) +:\\+ writes\\(k, s, )v");

  /** Returns a version of the program, with the latest library or that of revision 3. */
  CheckedProgram version(int version, boolean isOfRevision3) {
    String text = isOfRevision3 ? storedText() : ProgramLibrary.text(program()).orElseThrow();
    String changed =
        text.replaceFirst(
            Objects.requireNonNull(WRITES.get(store)), "$1\"rules " + version + "\"$2_");
    assertNotEquals(text, changed);
    return Checker.check(
            Parser.parse(program(), changed).program().orElseThrow(), Map.of(), new LibraryFiles())
        .program()
        .orElseThrow();
  }

  private String storedText() {
    Path plans = Path.of("../optimizer/src/test/resources/dev/dedalus/stored/plans");
    try {
      return PlanFile.read(plans.resolve(program() + "-3.json")).programText();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String program() {
    return store.program();
  }

  @Override
  public Call next(List<Operation> own, SplittableRandom random) {
    return own.size() % 2 == 0
        ? new Call("create", List.of(Value.of("k" + random.nextInt(KEYS)), Value.of("")))
        : new Call("get", List.of(key(own.getLast())));
  }

  @Override
  public List<Call> last() {
    return IntStream.range(0, KEYS)
        .mapToObj(key -> new Call("get", List.of(Value.of("k" + key))))
        .toList();
  }

  /**
   * Checks the history as if each {@code create} had sent the first value that its key has shown.
   */
  @Override
  public boolean canAnswerSo(List<Operation> history) {
    Map<Value, Value> shown = new HashMap<>();
    for (Operation asked : history) {
      asked
          .reply()
          .filter(reply -> reply.row().values().size() > 1)
          .ifPresent(reply -> shown.putIfAbsent(key(asked), reply.row().get(1)));
    }
    return store.canAnswerSo(history.stream().map(asked -> sending(asked, shown)).toList());
  }

  private static Operation sending(Operation asked, Map<Value, Value> values) {
    List<Value> columns = new ArrayList<>(asked.columns());
    if (asked.request().equals("create")) {
      columns.set(3, values.getOrDefault(key(asked), Value.of("")));
    }
    return new Operation(
        asked.client(), asked.request(), columns, asked.start(), asked.end(), asked.reply());
  }

  private static Value key(Operation asked) {
    return asked.columns().get(2);
  }

  @Override
  public boolean answersAlike(String request) {
    return store.answersAlike(request);
  }
}
