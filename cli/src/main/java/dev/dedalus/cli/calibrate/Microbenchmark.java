package dev.dedalus.cli.calibrate;

import dev.dedalus.cost.NodeWork;
import dev.dedalus.cost.PartLoad;
import dev.dedalus.library.ProgramLibrary;
import dev.dedalus.plan.Goals;
import dev.dedalus.plan.Plan;
import dev.dedalus.plan.PlanResult;
import dev.dedalus.plan.Prediction;
import dev.dedalus.plan.Workload;
import dev.dedalus.planner.search.CancellationToken;
import dev.dedalus.planner.search.PlanCosts;
import dev.dedalus.planner.search.Planner;
import dev.dedalus.planner.search.PlanningProblem;
import dev.dedalus.rewrite.Step;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.LibraryFiles;
import dev.dedalus.semantics.check.Checker;
import dev.dedalus.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A small protocol whose cost is dominated by one kind of operation.
 *
 * @param name what that is
 * @param program its text; all its requests are sent, in equal shares
 * @param payloadBytes of each field of type bytes
 * @param outstanding requests that are under way
 * @param isLogged whether nodes log what they keep
 * @param steps by which it is rewritten
 */
record Microbenchmark(
    String name,
    String program,
    int payloadBytes,
    int outstanding,
    boolean isLogged,
    List<Step> steps) {
  private static final int MANY = 300;
  private static final int FEW = 60;
  private static final int SHORT = 16;
  private static final int LONG = 2_000;
  private static final int FACTS = 24;
  private static final int SEVERAL = 6;

  private static final String HEAD =
      """
      program probe;
      request ask(id: int, text: bytes) -> told;
      reply told(id: int, text: bytes);
      """;

  private static final String ECHO =
      HEAD + "component server { told@c(id, t) :~ ask(c, id, t). }\n";

  private static final String STORE =
      HEAD
          + """
          component server {
            table last(id: int, c: client) key (c) keep max(id);
            last(id, c)    :- ask(c, id, _).
            told@c(id, t)  :~ ask(c, id, t).
          }
          """;

  private static final String ROWS =
      HEAD
          + """
          component server {
            table last(place: int, id: int, c: client) key (place, c) keep max(id);
            last(i, id, c) :- ask(c, id, _), i in 1..16.
            told@c(id, t)  :~ ask(c, id, t).
          }
          """;

  private static final String GATE =
      HEAD
          + """
          component server {
            asked(c, id, t) :- ask(c, id, t).
            told@c(id, t)   :~ asked(c, id, t).
          }
          """;

  /** A tick for each request, one after the other. */
  private static final String TICKS =
      """
      request queue(id: int, text: bytes) -> told;
      component ticking {
        table waits(place: int, c: client, id: int, text: bytes) until turn(place);
        placed(c, id, t, index()) :- queue(c, id, t).
        waits(i, c, id, t) :- placed(c, id, t, i).
        turn(0)            :- queue(_, _, _).
        turn(i + 1)        :+ turn(i), waits(i, _, _, _).
        told@c(id, t)      :~ turn(i), waits(i, c, id, t).
      }
      """;

  private Microbenchmark(
      String name, String program, int payloadBytes, int outstanding, boolean isLogged) {
    this(name, program, payloadBytes, outstanding, isLogged, List.of());
  }

  /** All of them, in the order in which they run: the first ones also warm what all use. */
  static List<Microbenchmark> all() {
    String voting = ProgramLibrary.text("benchmark/voting").orElseThrow();
    return List.of(
        new Microbenchmark("messages", voting, SHORT, MANY, false),
        new Microbenchmark("small batches", ECHO, SHORT, FEW, false),
        new Microbenchmark("facts", facts(), SHORT, MANY, false),
        new Microbenchmark("tables", tables(), SHORT, 4 * MANY, false),
        new Microbenchmark(
            "a gate",
            GATE,
            SHORT,
            MANY,
            false,
            List.of(Step.moving("state-machine-decoupling", "server", List.of("r2"), "behind"))),
        new Microbenchmark("bytes", ECHO, LONG, MANY, false),
        new Microbenchmark("a log", STORE, SHORT, MANY, true),
        new Microbenchmark("logged rows", ROWS, SHORT, MANY, true),
        new Microbenchmark("messages", voting, SHORT, MANY, false),
        new Microbenchmark("large batches", ECHO, SHORT, MANY, false));
  }

  /** The plan that is measured. */
  Plan plan() {
    CheckedProgram checked =
        Checker.check(
                Parser.parse(name, program).program().orElseThrow(), Map.of(), new LibraryFiles())
            .program()
            .orElseThrow();
    Workload workload =
        new Workload(
            checked.requests().stream()
                .map(request -> new Workload.RequestLoad(request.relation(), 1, payloadBytes))
                .toList());
    CheckedProgram run = isLogged ? checked.logged() : checked.ephemeral();
    if (Planner.follow(run, workload, Goals.NONE, steps) instanceof PlanResult.Planned(Plan plan)) {
      return plan;
    }
    throw new IllegalStateException("the steps of a probe are refused: " + name);
  }

  /** Returns the predicted work of a router, and of each part's busiest node. */
  Map<String, NodeWork> work(Plan plan) {
    Workload workload = plan.workload().withConcurrency(outstanding);
    PlanCosts costs =
        PlanCosts.measure(
            plan.placement(),
            1,
            new PlanningProblem(plan.program(), workload, Goals.NONE, CancellationToken.NONE));
    Map<String, NodeWork> work = new TreeMap<>();
    costs
        .nodes()
        .forEach((part, load) -> {
          PartLoad own =
              part.equals(Prediction.ROUTER) ? costs.loads().router() : costs.loads().part(part);
          work.put(part, own.busiest().sharing(load.operations(), load.fsyncs()));
        });
    return work;
  }

  /** A component for each other kind of row, and one for ticks. */
  private static String tables() {
    return "program probe;\nreply told(id: int, text: bytes);\n"
        + holding(
            "stored",
            "table r#(c: client, id: int) until back_$(c, id, _);\nr#(c, id) :- hold_$(c, id, _).\n",
            ", r#(c, id)")
        + holding("standing", "r#(c, id, #) :- held(c, id).\n", ", r#(c, id, _)")
        + holding(
            "timed", "timer r#(c, id) 1#s after held(c, id);\ntold@c(id, 0x) :~ r#(c, id).\n", "")
        + TICKS;
  }

  /**
   * A component that holds each request until a message to itself is back.
   *
   * @param statements what it has several times, with {@code #} for their number
   * @param read by the rule that replies, likewise
   */
  private static String holding(String name, String statements, String read) {
    return """
    request hold_$(id: int, text: bytes) -> told;
    channel back_$(c: client, id: int, text: bytes);
    component $ {
      table held(c: client, id: int) until back_$(c, id, _);
      held(c, id)         :- hold_$(c, id, _).
      back_$@me(c, id, t) :~ hold_$(c, id, t), self(me).
      %s
      told@c(id, t)       :~ back_$(c, id, t), held(c, id)%s.
    }
    """
        .formatted(several(statements), several(read))
        .replace("$", name);
  }

  private static String several(String text) {
    return IntStream.range(0, SEVERAL)
        .mapToObj(number -> text.replace("#", Integer.toString(number)))
        .collect(Collectors.joining());
  }

  /** Facts that follow from each other, with a join each, so that none is left out. */
  private static String facts() {
    String rules =
        IntStream.range(0, FACTS)
            .mapToObj(i ->
                "  f%d(c, id, t, n + 1) :- f%d(c, id, t, n), g%d(c, id).%n  g%d(c, id) :- g%d(c, id).%n"
                    .formatted(i + 1, i, i, i + 1, i))
            .collect(Collectors.joining());
    return HEAD
        + "component server {\n  f0(c, id, t, 0) :- ask(c, id, t).\n  g0(c, id) :- ask(c, id, _).\n"
        + rules
        + "  told@c(id, t) :~ f%d(c, id, t, _).%n}%n".formatted(FACTS);
  }
}
