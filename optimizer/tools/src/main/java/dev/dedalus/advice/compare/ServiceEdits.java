package dev.dedalus.advice.compare;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import java.util.List;
import java.util.Optional;

/**
 * Judges edits of a replicated component. The checker proves its {@code sharded by} clauses, so
 * adding them needs no simulation. No other edit is judged, because its runs would need a router.
 */
final class ServiceEdits {
  private ServiceEdits() {}

  static Verdict judge(CheckedProgram original, CheckedProgram edited) {
    Optional<String> text = unshardedText(original);
    if (!text.equals(unshardedText(edited)) || !original.parameters().equals(edited.parameters())) {
      return new Verdict.Inconclusive(
          "only `sharded by` can be compared for a replicated component");
    }
    boolean readsRevision =
        original
            .service()
            .orElseThrow()
            .written()
            .declarations(Declaration.Component.class)
            .stream()
            .flatMap(component -> component.statements(Declaration.RuleStatement.class).stream())
            .flatMap(statement -> statement.rule().literals().stream())
            .anyMatch(literal -> literal.relation().equals("revision"));
    return readsRevision && !original.sharding().requests().equals(edited.sharding().requests())
        ? new Verdict.Differs("two keys can get the same `revision`", List.of())
        : new Verdict.NoDifference("an analysis of the rules");
  }

  private static Optional<String> unshardedText(CheckedProgram program) {
    return program
        .service()
        .map(service -> Printer.print(service.written()).replaceAll("\\s+sharded by \\w+", ""));
  }
}
