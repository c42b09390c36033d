package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Parser;
import java.util.Map;
import java.util.Optional;

/** Runs all checks of a service except the sharding proof. */
public final class UnprovedServices {

  private UnprovedServices() {}

  /** Returns the service, or empty if one of those checks fails. */
  public static Optional<ReplicatedService> of(String text) {
    ParsedProgram source = Parser.parse("service.ded", text).program().orElseThrow();
    return Optional.of(source)
        .filter(_ -> ServiceRestrictions.check(source).isEmpty())
        .flatMap(_ -> Checker.checkForErrors(OneNodeForm.of(source), Map.of()).program())
        .map(typed -> ServiceAnalysis.of(source, source, typed, Checker.rowRules(typed)))
        .filter(analysis -> analysis.errors().isEmpty())
        .map(ServiceAnalysis.Result::service);
  }
}
