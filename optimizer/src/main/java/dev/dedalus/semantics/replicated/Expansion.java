package dev.dedalus.semantics.replicated;

import dev.dedalus.semantics.ReplicatedService;
import dev.dedalus.semantics.ReplicatedService.Effect;
import dev.dedalus.semantics.ReplicatedService.ServiceRequest;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Limits;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.syntax.TypeName;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Generates the ordinary program that replicates a service with {@code lib/raft}. Its component has
 * the author's tables, facts and rules ({@link RuleCopies}), and the rules of {@link RequestRules},
 * {@link ReplyRules} and {@link TableRules}, which connect them to the library.
 */
public final class Expansion {

  /** The greatest {@code survives}. */
  public static final int SURVIVES_MAX = 2;

  /** The library's file for a server. */
  public static final String SERVER = "lib/raft/server.ded";

  private static final String CLOCK = "lib/raft/clock.ded";
  private static final String STORED_TIME = "lib/raft/time.ded";
  private static final String UNKEYED = "lib/raft/unkeyed.ded";

  private static final List<String> DURABLE =
      List.of(
          "term",
          "voted_for",
          "floor",
          "log",
          "base",
          "tail",
          "last_applied",
          "installing",
          "unkeyed_replies",
          "session",
          "era",
          "clocked",
          "caution",
          "attempted",
          "failing",
          "refused",
          "led",
          "tried",
          "time",
          "revision_lead",
          "expiring");

  /** The log that the other servers retain for one that is down. */
  private static final int RETAINED_BYTES = 8 << 20;

  private final ReplicatedService service;
  private final Declaration.Component declared;
  private final int survives;
  private final GeneratedText out = new GeneratedText();
  private final List<Rule> copies = new ArrayList<>();

  private Expansion(ReplicatedService service, int survives) {
    this.service = service;
    this.declared = ServiceRestrictions.replicated(service.source()).orElseThrow();
    this.survives = survives;
  }

  /**
   * Returns the program, which includes the library's files and has no tests. It is empty if the
   * generated rules alone exceed the limit of a program.
   *
   * @param survives the value of the component's {@code survives}
   */
  public static Optional<ParsedProgram> of(ReplicatedService service, int survives) {
    Expansion expansion = new Expansion(service, survives);
    expansion.generate();
    return expansion.out.size() + expansion.copies.size() > Limits.RULES
        ? Optional.empty()
        : Optional.of(expansion.program());
  }

  private void generate() {
    out.global("type $operation = (int, int, bytes);");
    out.global("type $answer = bytes;");
    out.global("type $shard_key = " + shardKeyType() + ";");
    out.global("const $noop = (0, 0, 0x);");
    out.global("const $minute_passed = (1, 0, 0x);");
    out.global("const $no_answer = 0x;");
    out.global("const $retained_bytes = " + RETAINED_BYTES + ";");
    out.add("$server(r) :- " + declared.name() + "(r).");
    RuleCopies commands = new RuleCopies(service, false);
    RuleCopies reads = new RuleCopies(service, true);
    copies.addAll(commands.views());
    copies.addAll(commands.rules());
    reads.rules().forEach(rule -> copies.addAll(GuardedCalls.of(rule, service.typed(), out)));
    RequestRules.generate(service, out);
    ReplyRules.generate(service, commands, reads, out);
    TableRules.generate(service, commands, out);
  }

  private Type shardKeyType() {
    ServiceRequest first = service.requests().getFirst();
    return first.shardKey().isPresent()
        ? service.typed().global(first.name()).columns().get(first.shardKey().getAsInt()).type()
        : Type.Basic.INT;
  }

  private ParsedProgram program() {
    List<Declaration> statements = new ArrayList<>();
    for (Declaration statement : service.typed().source().declarations()) {
      if (!(statement instanceof Declaration.Component)) {
        statements.add(
            statement instanceof Declaration.Request request ? request(request) : statement);
      }
    }
    statements.addAll(out.globals());
    statements.add(component());
    return service.source().withDeclarations(statements);
  }

  private Declaration request(Declaration.Request request) {
    Span span = request.span();
    List<Declaration.Column> columns = new ArrayList<>(request.columns());
    columns.add(1, new Declaration.Column("low", new TypeName.Simple("int", span), span));
    boolean writes =
        service.requests().stream()
            .anyMatch(one -> one.name().equals(request.name()) && one.has(Effect.WRITE));
    return new Declaration.Request(
        request.name(),
        columns,
        request.shardedBy(),
        Optional.of(new Declaration.Target(false, declared.name(), span)),
        request.replies(),
        request.exemptFromQuota() || !writes,
        span);
  }

  private Declaration component() {
    Span span = declared.nameSpan();
    List<Declaration> body = new ArrayList<>();
    if (survives > 0) {
      body.add(new Declaration.PeerRecovery(Optional.empty(), Optional.empty(), span));
    }
    body.addAll(state());
    copies.forEach(rule -> body.add(new Declaration.RuleStatement(rule)));
    body.addAll(out.body(constants()));
    body.add(new Declaration.Include(SERVER, "raft", span));
    body.add(new Declaration.Include(UNKEYED, "raft", span));
    body.add(new Declaration.Include(service.isTimed() ? CLOCK : STORED_TIME, "raft", span));
    List<String> keeps = new ArrayList<>(tableNames());
    DURABLE.forEach(name -> keeps.add(Names.PREFIX + name));
    // Without keys, this table stays empty. Its type may then change when the author adds them.
    if (service.typed().sharding().isDeclared()) {
      keeps.add(Names.PREFIX + "replies");
    }
    return new Declaration.Component(
        declared.name(),
        Optional.of(new Term.Constant(Value.of(2L * survives + 1), span)),
        Optional.of(new Term.Constant(Value.of(survives), span)),
        Optional.of(keeps),
        Optional.of(new Declaration.Readiness(Names.PREFIX + "caught_up", span)),
        body,
        span,
        declared.span());
  }

  private List<String> tableNames() {
    return service.tables().stream().map(ReplicatedService.Table::name).toList();
  }

  /** Returns the author's tables, facts and renames, and what migrations need to know of them. */
  private List<Declaration> state() {
    List<Declaration> state = new ArrayList<>();
    for (Declaration statement : declared.body()) {
      if (statement instanceof Declaration.Table written) {
        ReplicatedService.Table table = service.table(written.name()).orElseThrow();
        state.add(TableRules.stored(written, table));
        state.add(new Declaration.TableKey(table.name(), TableRules.keyNames(table), table.span()));
      } else if (statement instanceof Declaration.Fact || statement instanceof Declaration.Rename) {
        state.add(statement);
      }
    }
    if (!service.tables().isEmpty()) {
      state.add(
          new Declaration.TableRole(Declaration.Role.STATE, tableNames(), declared.nameSpan()));
    }
    return state;
  }

  private Set<String> constants() {
    Set<String> names = new HashSet<>(service.typed().parameters().keySet());
    service
        .source()
        .declarations(Declaration.Const.class)
        .forEach(constant -> names.add(constant.name()));
    return names;
  }
}
