package dev.dedalus.convert;

import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Declaration;
import dev.dedalus.syntax.Printer;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Span;
import dev.dedalus.syntax.Term;
import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Datalog of Hydroflow: a text, or a Rust file with one in it, is the program of one role, so
 * it becomes one component. What Rust knows becomes parameters; sets of addresses become components
 * of which nothing else is known.
 */
final class Hydroflow {
  private static final int SNIPPET_LENGTH = 10_000;
  private static final long TIMER_MILLIS = 1000;

  private final String component;
  private final Problems problems;
  private final ProgramBuilder draft;
  private final List<Statement.Directive> directives = new ArrayList<>();
  private final List<LocalRule> rules = new ArrayList<>();
  private final Map<String, List<Term>> columns = new LinkedHashMap<>();

  private Hydroflow(String name, List<Statement> statements, Problems problems) {
    Names names = new Names();
    this.problems = problems;
    for (Statement statement : statements) {
      switch (statement) {
        case Statement.Directive directive -> directives.add(directive);
        case Statement.Clause clause -> clause(clause);
        case Statement.Include include ->
            problems.add(
                ConversionCode.SYNTAX,
                include.span(),
                "this dialect has no `include`",
                "put all rules into one file");
      }
    }
    directives.forEach(directive -> names.take(directive.relation()));
    columns.keySet().forEach(names::take);
    rules.forEach(rule -> Variables.of(rule.rule()).forEach(names::take));
    this.draft = new ProgramBuilder(name, names, problems, Set.of());
    this.component = names.free(name);
  }

  /** The program as canonical text; not to be used where there are problems that are errors. */
  static String convert(String name, List<Statement> statements, Problems problems) {
    return new Hydroflow(name, statements, problems).convert();
  }

  private String convert() {
    draft.component(component, Optional.empty(), rules);
    directives.forEach(directive ->
        addTypes(
            directive,
            columns.getOrDefault(directive.relation(), List.of()).size(),
            draft.types()));
    directives.forEach(this::declare);
    return draft.print();
  }

  private void clause(Statement.Clause clause) {
    if (clause.kind().isEmpty()) {
      problems.add(
          ConversionCode.SYNTAX,
          clause.span(),
          "the rule has no body",
          "declare a constant row as `.input r `repeat_iter([(1,),])``");
      return;
    }
    List<BodyItem> body = new ArrayList<>();
    for (Statement.Item item : clause.body()) {
      switch (item) {
        case Statement.Condition(BodyItem condition) -> body.add(condition);
        case Statement.Atom atom -> body.add(literal(atom));
      }
    }
    head(clause, clause.kind().get())
        .ifPresent(head ->
            rules.add(
                new LocalRule(new Rule(clause.kind().get(), head, body, clause.span()), clause)));
    body.forEach(this::remember);
  }

  private Optional<Rule.Head> head(Statement.Clause clause, Rule.Kind kind) {
    Statement.Atom atom = clause.head();
    columns.putIfAbsent(atom.relation(), atom.columns());
    atom.time().ifPresent(this::noTime);
    if (atom.location().isPresent() != (kind == Rule.Kind.SEND)) {
      problems.add(
          ConversionCode.LOCATION,
          atom.span(),
          kind == Rule.Kind.SEND
              ? "the send rule has no destination"
              : "only a send rule can have a location",
          "write `r@to(x) :~ ..` to send a row, or `r(x) :- ..` to derive it locally");
      return Optional.empty();
    }
    if (atom.location().isPresent() && !(atom.location().get() instanceof Term.Variable)) {
      problems.add(
          ConversionCode.ADDRESS_ARITHMETIC,
          atom.location().get().span(),
          "the address `"
              + Printer.print(atom.location().get())
              + "` is computed: this program was partitioned by hand",
          "convert the unpartitioned program; the planner partitions it automatically");
      return Optional.empty();
    }
    return Optional.of(
        new Rule.Head(atom.relation(), atom.location(), atom.columns(), List.of(), atom.span()));
  }

  private BodyItem literal(Statement.Atom atom) {
    atom.time().ifPresent(this::noTime);
    if (atom.relation().equals("less_than") && atom.columns().size() == 2 && !atom.negated()) {
      Term high =
          new Term.Arithmetic(
              Term.Operator.SUBTRACT, atom.columns().get(1), Trees.number(1), atom.span());
      return new BodyItem.Range(atom.columns().getFirst(), Trees.number(0), high, atom.span());
    }
    return new BodyItem.Literal(
        atom.negated(), false, atom.relation(), atom.columns(), List.of(), atom.span());
  }

  private void noTime(Statement.Time time) {
    problems.add(
        ConversionCode.TIME,
        time.span(),
        "`@" + time.text() + "` is not supported in this dialect",
        "write `:+` for the next tick and `:~` to send a row");
  }

  private void remember(BodyItem item) {
    if (item instanceof BodyItem.Literal literal) {
      columns.putIfAbsent(literal.relation(), literal.arguments());
    }
  }

  private void declare(Statement.Directive directive) {
    int snippets =
        switch (directive.word()) {
          case "input", "output" -> 1;
          case "async" -> 2;
          case "persist" -> 0;
          default -> -1;
        };
    if (snippets < 0) {
      problems.add(
          ConversionCode.SYNTAX,
          directive.span(),
          "unknown declaration `." + directive.word() + "`",
          "use .input, .output, .async or .persist");
    } else if (directive.snippets().size() != snippets) {
      problems.add(
          ConversionCode.SYNTAX,
          directive.span(),
          "`."
              + directive.word()
              + "` has "
              + directive.snippets().size()
              + " snippets, not "
              + snippets,
          "enclose each snippet in backticks");
    } else if (directive.snippets().stream().anyMatch(s -> s.code().length() > SNIPPET_LENGTH)) {
      problems.add(
          ConversionCode.TOO_LARGE,
          directive.span(),
          "the snippet has more than " + SNIPPET_LENGTH + " characters",
          "move the code into a function, and call it from the snippet");
    } else {
      switch (directive.word()) {
        case "input" -> input(directive, directive.snippets().getFirst());
        case "async" -> message(directive);
        case "persist" -> persist(directive);
        default -> {}
      }
    }
  }

  private void input(Statement.Directive directive, Statement.Snippet snippet) {
    String relation = directive.relation();
    List<Term> used = columns.getOrDefault(relation, List.of());
    boolean address =
        used.size() == 1 && draft.types().find(relation, 0).equals(Optional.of(Type.Basic.NODE));
    Optional<List<Optional<Term>>> row = Snippets.row(snippet);
    if (row.isPresent() && address && row.get().size() == 1 && row.get().getFirst().isEmpty()) {
      // The node's own address.
      List<Term> me = List.of(Trees.variable("me"));
      draft.statement(
          component, Trees.rule(Trees.head(relation, me), List.of(Trees.literal("self", me))));
    } else if (row.isPresent() && (used.isEmpty() || used.size() == row.get().size())) {
      draft.row(component, relation, row.get());
    } else if (Snippets.isPeers(snippet) && address) {
      draft.components(relation, List.of());
    } else if (Snippets.isOwn(snippet) && isNumber(relation, used)) {
      ownNumber(relation, snippet);
    } else if (Snippets.isStream(snippet) && used.isEmpty()) {
      problems.add(
          ConversionCode.ASSUMED,
          snippet.span(),
          "the snippet does not specify how often `" + relation + "` fires",
          TIMER_MILLIS + "ms is assumed; change the period if necessary");
      draft.statement(
          component,
          new Declaration.Timer(relation, List.of(), TIMER_MILLIS, 0, Optional.empty(), Span.NONE));
    } else {
      problems.add(
          ConversionCode.SNIPPET,
          snippet.span(),
          "the rows of `" + relation + "` are computed by Rust code: `" + firstLine(snippet) + "`",
          "the supported snippets are: a single row, `repeat_iter([(a, 1),])`, where a becomes a"
              + " parameter; the destination addresses of a role, `repeat_iter(peers.clone()) -> map(|p|"
              + " (p,))`; and a timer without columns, `source_stream(t) -> map(|_| ())`");
    }
  }

  private boolean isNumber(String relation, List<Term> used) {
    return used.size() == 1
        && draft.types().find(relation, 0).orElse(Type.Basic.INT) == Type.Basic.INT;
  }

  private void ownNumber(String relation, Statement.Snippet snippet) {
    problems.add(
        ConversionCode.ASSUMED,
        snippet.span(),
        "`" + relation + "` is assumed to be the node's own index",
        "the output uses `ordinal`, which numbers a component's nodes from 0; change it if the"
            + " Rust code numbers them differently");
    draft.types().set(relation, 0, Type.Basic.INT);
    Term me = Trees.variable("me");
    Term number = Trees.variable("i");
    draft.statement(
        component,
        Trees.rule(
            Trees.head(relation, List.of(number)),
            List.of(
                Trees.literal("self", List.of(me)),
                Trees.literal("ordinal", List.of(me, number)))));
  }

  private void message(Statement.Directive directive) {
    List<Term> used = columns.get(directive.relation());
    if (used != null) {
      draft.channel(directive.relation(), used);
    }
  }

  /** {@code table r(..)} where all types are known; else the rule that it stands for. */
  private void persist(Statement.Directive directive) {
    String relation = directive.relation();
    List<Term> used = columns.get(relation);
    if (used == null) {
      return;
    }
    boolean typed = true;
    List<Term> same = new ArrayList<>();
    for (int i = 0; i < used.size(); i++) {
      typed &= draft.types().find(relation, i).isPresent();
      same.add(Trees.variable("c" + (i + 1)));
    }
    draft.statement(
        component,
        typed
            ? new Declaration.Table(
                relation,
                draft.columns(relation, used),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Span.NONE)
            : new Declaration.RuleStatement(
                new Rule(
                    Rule.Kind.NEXT,
                    Trees.head(relation, same),
                    List.of(Trees.literal(relation, same)),
                    Span.NONE)));
  }

  private static String firstLine(Statement.Snippet snippet) {
    return snippet.code().lines().findFirst().orElse("");
  }

  /**
   * Adds the column types that the Rust snippets of a declaration reveal.
   *
   * @param arity the columns with which rules use its relation
   */
  private static void addTypes(Statement.Directive directive, int arity, ColumnTypes types) {
    for (Statement.Snippet snippet : directive.snippets()) {
      if (snippet.code().length() <= SNIPPET_LENGTH) {
        switch (directive.word()) {
          case "async" -> addMessageTypes(directive.relation(), arity, snippet, types);
          case "input" -> addRowTypes(directive.relation(), snippet, types);
          default -> {}
        }
      }
    }
  }

  /** Of what is only sent Rust may know nothing but the bytes: one type for all columns. */
  private static void addMessageTypes(
      String relation, int arity, Statement.Snippet snippet, ColumnTypes types) {
    List<Optional<Type.Basic>> found = Snippets.columns(snippet).orElse(List.of());
    for (int i = 0; found.size() == arity && i < arity; i++) {
      int column = i;
      found.get(i).ifPresent(type -> types.set(relation, column, type));
    }
  }

  private static void addRowTypes(String relation, Statement.Snippet snippet, ColumnTypes types) {
    List<Optional<Term>> row = Snippets.row(snippet).orElse(List.of());
    for (int i = 0; i < row.size(); i++) {
      if (row.get(i).orElse(Trees.variable("x")) instanceof Term.Constant constant) {
        types.set(
            relation,
            i,
            switch (constant.value()) {
              case Value.IntValue ignored -> Type.Basic.INT;
              case Value.BoolValue ignored -> Type.Basic.BOOL;
              default -> Type.Basic.STRING;
            });
      }
    }
  }
}
