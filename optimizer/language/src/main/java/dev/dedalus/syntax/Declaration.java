package dev.dedalus.syntax;

import java.util.List;
import java.util.Optional;

/** A statement of a program or component, in the order of the text. */
public sealed interface Declaration {
  /** Where it stands. */
  Span span();

  /** Whether it counts towards {@link Limits#RULES}. */
  default boolean countsAsRule() {
    return this instanceof RuleStatement
        || this instanceof Forget
        || this instanceof Delete
        || this instanceof Update
        || this instanceof Convert;
  }

  /**
   * A named, typed column: {@code id: int}.
   *
   * @param defaultValue as in {@code version: int = 0}: the value where a head or a client omits
   *     the column, and for rows that were stored before their table had it
   * @param range of a request's column, as in {@code seconds: int in 1..60}
   */
  record Column(
      String name, TypeName type, Optional<Term> defaultValue, Optional<Bounds> range, Span span) {

    /** Creates a column without a default or a range. */
    public Column(String name, TypeName type, Span span) {
      this(name, type, Optional.empty(), Optional.empty(), span);
    }
  }

  /** A reference to a declared column, as in {@code sharded by key}. */
  record ColumnName(String name, Span span) {
    /** Returns the position of the column, or -1 if there is none of this name. */
    public int indexIn(List<Column> columns) {
      return columns.stream().map(Column::name).toList().indexOf(name);
    }
  }

  /** {@code participants: int = 3 in 1..99}, in the program's head. */
  record Parameter(
      String name,
      TypeName type,
      Optional<Term> defaultValue,
      Optional<Bounds> bounds,
      Span span) {}

  /** {@code low..high}, both ends included. */
  record Bounds(Term low, Term high) {}

  /** {@code type ballot = (int, node);}. */
  record TypeAlias(String name, TypeName type, Span span) implements Declaration {}

  /** {@code const q = f + 1;}. */
  record Const(String name, Term expression, Span span) implements Declaration {}

  /** {@code fact r(1, "a").}. */
  record Fact(String relation, List<Term> arguments, Span span) implements Declaration {
    public Fact {
      arguments = List.copyOf(arguments);
    }
  }

  /** {@code function hash(v: bytes) -> (h: int) pure;}. */
  record Function(
      String name, List<Column> arguments, List<Column> results, boolean pure, Span span)
      implements Declaration {
    public Function {
      arguments = List.copyOf(arguments);
      results = List.copyOf(results);
    }
  }

  /**
   * {@code channel c(x: int | y: int) may repeat;}.
   *
   * @param rows the columns after {@code |}
   * @param mayRepeat whether the program tolerates a message that is delivered several times
   */
  record Channel(
      String name,
      List<Column> columns,
      List<Column> rows,
      boolean mayRepeat,
      Optional<ColumnName> shardedBy,
      Optional<Reliability> reliable,
      Span span)
      implements Declaration {
    public Channel {
      columns = List.copyOf(columns);
      rows = List.copyOf(rows);
    }

    /** Creates a channel between nodes. */
    public Channel(
        String name, List<Column> columns, List<Column> rows, boolean mayRepeat, Span span) {
      this(name, columns, rows, mayRepeat, Optional.empty(), Optional.empty(), span);
    }

    /** Returns a channel with the same clauses. */
    public Channel with(String otherName, List<Column> otherColumns, List<Column> otherRows) {
      return new Channel(otherName, otherColumns, otherRows, mayRepeat, shardedBy, reliable, span);
    }
  }

  /** {@code request get(id: int, k: int) sharded by k to any store -> found exempt from quota;}. */
  record Request(
      String name,
      List<Column> columns,
      Optional<ColumnName> shardedBy,
      Optional<Target> target,
      List<String> replies,
      Handling handling,
      boolean exemptFromQuota,
      Span span)
      implements Declaration {
    public Request {
      columns = List.copyOf(columns);
      replies = List.copyOf(replies);
    }

    /** Creates a request without the clauses of a service. */
    public Request(
        String name,
        List<Column> columns,
        Optional<ColumnName> shardedBy,
        Optional<Target> target,
        List<String> replies,
        boolean exemptFromQuota,
        Span span) {
      this(name, columns, shardedBy, target, replies, Handling.PLAIN, exemptFromQuota, span);
    }

    /** Returns this request with other columns. */
    public Request withColumns(List<Column> other) {
      return new Request(name, other, shardedBy, target, replies, handling, exemptFromQuota, span);
    }
  }

  /** {@code to any proposer} or {@code to all proposer}. */
  record Target(boolean all, String component, Span span) {}

  /**
   * {@code reply granted(id: int, token: int) per shard (token);}, {@code reply page(id: int | key:
   * string, value: string);}.
   *
   * @param columns as the reply is sent: with rows, the last is the set {@value #ROWS}
   * @param rows the columns after {@code |}; empty if there are none
   */
  record Reply(
      String name,
      List<Column> columns,
      List<Column> rows,
      List<ColumnName> perShard,
      Merging merging,
      int status,
      Span span)
      implements Declaration {
    /** The name of the column that holds the rows. */
    public static final String ROWS = "rows";

    /** The HTTP status of a reply that declares none. */
    public static final int OK = 200;

    public Reply {
      perShard = List.copyOf(perShard);
      columns = List.copyOf(columns);
      rows = List.copyOf(rows);
    }

    /** Creates a reply without rows. */
    public Reply(String name, List<Column> columns, List<ColumnName> perShard, Span span) {
      this(name, columns, List.of(), perShard, Merging.NONE, OK, span);
    }

    /** Returns the columns before {@code |}. */
    public List<Column> writtenColumns() {
      return rows.isEmpty() ? columns : columns.subList(0, columns.size() - 1);
    }
  }

  /**
   * {@code table r(k: int, v: int) key (k) keep max(v);}, {@code table r(x: int) until q(x);},
   * {@code table n(s: int) init (0);}.
   *
   * @param key absent without a {@code key} clause; an empty list for {@code key ()}
   * @param storesAnswers whether the table has the clause {@code stores answers}
   * @param expiresAt the deadline of a row in a replicated component
   */
  record Table(
      String name,
      List<Column> columns,
      Optional<BodyItem.Literal> until,
      List<List<Term>> init,
      Optional<List<String>> key,
      Optional<Keep> keep,
      Optional<ColumnName> shardedBy,
      boolean storesAnswers,
      Optional<ColumnName> expiresAt,
      Optional<ColumnName> firesAt,
      List<Check> checks,
      Span span)
      implements Declaration {
    public Table {
      columns = List.copyOf(columns);
      init = List.copyOf(init);
      key = key.map(List::copyOf);
      checks = List.copyOf(checks);
    }

    /** Creates a table that stores no answers, and whose rows do not expire. */
    public Table(
        String name,
        List<Column> columns,
        Optional<BodyItem.Literal> until,
        List<List<Term>> init,
        Optional<List<String>> key,
        Optional<Keep> keep,
        Optional<ColumnName> shardedBy,
        Span span) {
      this(
          name,
          columns,
          until,
          init,
          key,
          keep,
          shardedBy,
          false,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          span);
    }

    /** Returns this table with other {@code check} clauses. */
    public Table withChecks(List<Check> other) {
      return new Table(
          name,
          columns,
          until,
          init,
          key,
          keep,
          shardedBy,
          storesAnswers,
          expiresAt,
          firesAt,
          other,
          span);
    }
  }

  /**
   * {@code check cents >= 0}: a condition on each row of a table, whose columns are its variables.
   */
  record Check(List<BodyItem> condition, Span span) {
    public Check {
      condition = List.copyOf(condition);
    }
  }

  /** {@code keep max(v)} or {@code keep min(v)}. */
  record Keep(boolean max, String column, Span span) {}

  /**
   * {@code timer t every 100ms jitter 20ms;} or {@code timer late(c, id) 500ms after pending(c, id,
   * _);}.
   *
   * @param jitterMillis 0 where none is written
   * @param after present exactly for a keyed timer
   */
  record Timer(
      String name,
      List<Term> key,
      long periodMillis,
      long jitterMillis,
      Optional<BodyItem.Literal> after,
      Span span)
      implements Declaration {
    public Timer {
      key = List.copyOf(key);
    }
  }

  /** A rule as a statement. */
  record RuleStatement(Rule rule) implements Declaration {
    @Override
    public Span span() {
      return rule.span();
    }
  }

  /** {@code forget r(s, _) :- low(m), s < m.}. */
  record Forget(String relation, List<Term> arguments, List<BodyItem> body, Span span)
      implements Declaration {
    public Forget {
      arguments = List.copyOf(arguments);
      body = List.copyOf(body);
    }
  }

  /** {@code delete data(k, _) :+ remove(_, _, k).}, in a replicated component. */
  record Delete(BodyItem.Literal rows, List<BodyItem> body, Span span) implements Declaration {

    public Delete {
      body = List.copyOf(body);
    }
  }

  /** {@code update accounts{account, cents: 0} :+ close{account}.}, in a service. */
  record Update(Rule rule) implements Declaration {
    @Override
    public Span span() {
      return rule.span();
    }
  }

  /**
   * {@code converts people(user: int, mail: string) to people{user, email: lower(mail)};}.
   *
   * @param columns those of the stored table
   * @param rule computes the new row from variables with the names of these columns. Its body can
   *     be empty.
   */
  record Convert(String former, List<Column> columns, Rule rule) implements Declaration {
    public Convert {
      columns = List.copyOf(columns);
    }

    @Override
    public Span span() {
      return rule.span();
    }
  }

  /**
   * {@code include "lib/election.ded" as e;}.
   *
   * @param prefix empty without {@code as}: the file shares the prefix of the file that includes it
   */
  record Include(String file, String prefix, Span span) implements Declaration {}

  /**
   * {@code recovers from peers as recovering;}: a node of the component may start blank after it
   * has lost its disk.
   *
   * @param relation the name of the built-in relation that holds while the node recovers
   */
  record PeerRecovery(Optional<String> relation, Optional<Merge> merge, Span span)
      implements Declaration {}

  /** {@code durable promised, accepted;} or {@code log position at;}. It changes no rule. */
  record TableRole(Role role, List<String> tables, Span span) implements Declaration {
    public TableRole {
      tables = List.copyOf(tables);
    }
  }

  /** {@code log key data(bucket, key);}: no two rows agree in these columns. It changes no rule. */
  record TableKey(String table, List<String> columns, Span span) implements Declaration {
    public TableKey {
      columns = List.copyOf(columns);
    }
  }

  /**
   * {@code renames applied to raft::last_applied;}: a migration gives the table the rows that an
   * earlier program stored under the former name. It changes no rule.
   *
   * @param replacement the row after {@code with}, which takes the place of the stored row
   */
  record Rename(String former, String table, Optional<List<Term>> replacement, Span span)
      implements Declaration {
    public Rename {
      replacement = replacement.map(List::copyOf);
    }
  }

  /** What some tables mean for replication. A table with any role must be durable. */
  enum Role {
    /** The protocol is unsafe if a crash loses the table's rows. */
    DURABLE("durable"),
    /** How far the replica has applied the log. */
    POSITION("log position"),
    /** The lowest position from which a replica can continue with this node's log. */
    START("log start"),
    /** The table has a row while the replica's state does not match its position. */
    TRANSFER("log transfer"),
    /** The table is equal on all replicas that are at the same position. */
    STATE("log state"),
    /** Any number of replicas can continue from the rows of one that is at the highest position. */
    RESIZABLE("log resizable");

    private final String keywords;

    Role(String keywords) {
      this.keywords = keywords;
    }

    /** The words with which the declaration begins. */
    public String keywords() {
      return keywords;
    }
  }

  /** {@code by merging entries from f + 1 after clearing coordinator}. */
  record Merge(String table, Term peers, Optional<String> cleared, Span span) {}

  /**
   * {@code test NAME { .. }}.
   *
   * @param script what happens, in the order of the text
   * @param rules {@code pre}, {@code post}, the properties and what they read, in the order of the
   *     text
   */
  record Test(
      String name, List<ScriptEvent> script, List<Rule> rules, TestProperties properties, Span span)
      implements Declaration {
    public Test {
      script = List.copyOf(script);
      rules = List.copyOf(rules);
    }

    /** Creates a test that checks only its final state. */
    public Test(String name, List<ScriptEvent> script, List<Rule> rules, Span span) {
      this(name, script, rules, TestProperties.NONE, span);
    }
  }

  /**
   * {@code component proposer[f + 1] survives f keeps mine ready joined { .. }}.
   *
   * @param instances absent: one
   * @param survives absent: 0
   * @param keeps absent: everything; an empty list: {@code keeps nothing}
   * @param ready absent: a node is ready once it runs
   * @param nameSpan where the name stands
   */
  record Component(
      String name,
      Optional<Term> instances,
      Form form,
      Optional<Term> survives,
      Optional<List<String>> keeps,
      Optional<Readiness> ready,
      List<Declaration> body,
      Span nameSpan,
      Span span)
      implements Declaration {
    public Component {
      body = List.copyOf(body);
    }

    /** Creates a component that is not replicated. */
    public Component(
        String name,
        Optional<Term> instances,
        Optional<Term> survives,
        Optional<List<String>> keeps,
        Optional<Readiness> ready,
        List<Declaration> body,
        Span nameSpan,
        Span span) {
      this(name, instances, Form.PROTOCOL, survives, keeps, ready, body, nameSpan, span);
    }

    /** Whether the body describes one node, which the compiler replicates. */
    public boolean replicated() {
      return form == Form.SERVICE;
    }

    /** Returns the statements of one kind, in order. */
    public <T extends Declaration> List<T> statements(Class<T> kind) {
      return body.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns this component with other statements. */
    public Component withBody(List<Declaration> other) {
      return new Component(name, instances, form, survives, keeps, ready, other, nameSpan, span);
    }
  }

  /** {@code ready joined}: a node may count as one that serves once this relation has held. */
  record Readiness(String relation, Span span) {}

  /** The keyword of a component: {@code component} or {@code service}. */
  enum Form {
    PROTOCOL,
    SERVICE
  }
}
