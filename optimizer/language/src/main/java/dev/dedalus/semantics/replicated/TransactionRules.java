package dev.dedalus.semantics.replicated;

import static dev.dedalus.semantics.replicated.Trees.ANY;
import static dev.dedalus.semantics.replicated.Trees.READ;
import static dev.dedalus.semantics.replicated.Trees.atom;
import static dev.dedalus.semantics.replicated.Trees.not;
import static dev.dedalus.semantics.replicated.Trees.raft;
import static dev.dedalus.semantics.replicated.Trees.variable;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.RowRules;
import dev.dedalus.semantics.TermTree;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import java.util.List;
import java.util.function.Predicate;

/**
 * Generates the rules and facts with which {@code lib/raft/transactions.ded} aborts a request of a
 * {@code service}.
 */
record TransactionRules(LoweredService service, GeneratedRules out) {
  private static final Term DETAIL = variable("d");
  private static final Term NO_DETAIL = Trees.text("");

  void generate() {
    service.handlers().forEach(this::describe);
    service.written().tables().forEach(this::guard);
    String failedCommand = Names.of("command", FailureRules.FAILURE);
    if (out.derives(failedCommand)) {
      out.derive(raft("miscalculates", DETAIL), atom(failedCommand, DETAIL));
    }
    String failedRead = Names.of("read", FailureRules.FAILURE);
    if (out.derives(failedRead)) {
      out.derive(raft("read_error", READ, 0, DETAIL), atom(failedRead, READ, DETAIL));
    }
    // The library reads these relations even if this service has no rows for them.
    out.fact(raft("default_reply", 0, 0, NO_DETAIL));
    out.declare(raft("miscalculates", NO_DETAIL));
    out.declare(raft("violates", NO_DETAIL));
    out.declare(raft("gives", 0));
    if (service.hasReads()) {
      out.declare(raft("offers", 0, 0));
    }
  }

  private void describe(Handler handler) {
    switch (handler.trigger()) {
      case Handler.Delivery _, Handler.Firing _ -> {}
      case Handler.Request request -> {
        long tag = request.message().tag();
        request
            .waits()
            .forEach(reply ->
                out.fact(
                    raft(
                        "waiting_reply",
                        tag,
                        reply.tag(),
                        Outcomes.detail(
                            "the reply `"
                                + reply.name()
                                + "` waits, although the request changes a table or sends a message"))));
        List<String> replies =
            request.replies().stream().skip(1).map(Handler.Message::name).toList();
        out.fact(
            raft(
                "ambiguity",
                tag,
                Outcomes.detail(
                    "the request gets different replies" + position(handler, replies::contains))));
        request
            .otherwise()
            .ifPresent(reply ->
                out.fact(
                    raft(
                        "default_reply",
                        tag,
                        reply.tag(),
                        Outcomes.detail(
                            "no rule replies, although the request changes a table"
                                + position(
                                    handler, name -> service.written().table(name).isPresent())))));
      }
    }
  }

  private String position(Handler handler, Predicate<String> isHead) {
    List<Span> rules =
        handler.rules().stream()
            .map(rule -> rule.rule().span())
            .filter(span ->
                service
                    .written()
                    .origin(span)
                    .filter(origin -> isHead.test(origin.head()))
                    .isPresent())
            .toList();
    return RuleOrigins.position(service.written(), rules);
  }

  private void guard(ReplicatedService.Table table) {
    GeneratedRules rules = out.at(table.span());
    String name = table.name();
    List<Term> row = Trees.variables(table.columns());
    BodyItem.Literal written = atom(Names.of("write", name), row);
    if (mayBeForbidden(new Handler.Write(name))) {
      rules.derive(raft("conflicts", DETAIL), raft("forbids_changes", DETAIL), written);
    }
    if (mayBeForbidden(new Handler.Delete(name))) {
      rules.derive(
          raft("conflicts", DETAIL),
          raft("forbids_changes", DETAIL),
          atom(Names.of("delete", name), row));
    }
    if (!service.commandsHave(new Handler.Write(name))) {
      return;
    }
    if (table.canConflict()) {
      conflictingWrites(name, written, rules);
    }
    List<Rule> checks = service.written().rowRules().checksOf(name);
    for (int i = 0; i < checks.size(); i++) {
      check(checks.get(i), name, Names.of("valid" + i, name));
    }
  }

  private void conflictingWrites(String name, BodyItem.Literal written, GeneratedRules rules) {
    BodyItem.Literal conflict = atom(Names.of("conflict", name));
    rules.derive(conflict, written, not(atom(Names.of("winner", name), written.arguments())));
    rules.derive(
        raft("conflicts", DETAIL),
        conflict,
        raft("executes", ANY, ANY, ANY, Trees.tuple(variable("tag"), ANY, ANY)),
        atom(Names.of("writers", name), variable("tag"), DETAIL));
    service.handlers().stream()
        .filter(handler -> handler.effects().contains(new Handler.Write(name)))
        .forEach(handler ->
            rules.fact(
                atom(
                    Names.of("writers", name),
                    handler.trigger().message().tag(),
                    Outcomes.detail(
                        "the request writes different rows for one key"
                            + position(handler, name::equals)))));
  }

  /** Whether a request with this effect has a default or waiting reply, which allows no change. */
  private boolean mayBeForbidden(Handler.Effect effect) {
    return service.handlers().stream()
        .anyMatch(handler ->
            handler.effects().contains(effect)
                && handler.trigger() instanceof Handler.Request request
                && (request.otherwise().isPresent() || handler.canWait()));
  }

  private void check(Rule check, String table, String valid) {
    GeneratedRules rules = out.at(check.span());
    List<Term> row = check.literals().getFirst().arguments();
    List<BodyItem> condition = check.body().subList(1, check.body().size());
    List<Term> used = row.stream().filter(TermTree.all(TermTree.of(condition))::contains).toList();
    BodyItem written = atom(Names.of("write", table), row);
    rules.derive(atom(valid, used), written, condition, Operations.succeed(condition));
    rules.derive(
        raft(
            "violates",
            Outcomes.detail("a row of `" + table + "` would violate " + RowRules.shown(check))),
        written,
        not(atom(valid, used)));
  }
}
