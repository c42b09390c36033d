package dev.dedalus.semantics;

import dev.dedalus.value.Fact;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;

/**
 * A relation as bodies read it.
 *
 * @param name unique among the globals and the relations of its component; generated channels
 *     contain {@code ::}, relations that a rewrite derives and channels that take the place of
 *     others {@code '}
 * @param columns as bodies read them: a request's first column is {@code client}; a timer has none
 * @param table present exactly for a declared table
 */
public record Relation(String name, Kind kind, List<Column> columns, Optional<Table> table) {
  /** The built-in arrival {@code self::clock(wall, elapsed)}. */
  public static final String CLOCK = "self::clock";

  /** The built-in relation that holds in an incarnation which a failed step has caused. */
  public static final String FAILED = "self::failed";

  /**
   * The built-in arrival that announces an orderly stop of the process. It is a timer that the
   * runtime fires at most once, so every analysis assumes that it can arrive at any time, or never.
   */
  public static final String STOPPING = "self::stopping";

  /** The relation that rules derive to delay the stop that {@link #STOPPING} has announced. */
  public static final String BUSY = "self::busy";

  /** The signal that holds in the remaining ticks of a step that has done enough work. */
  public static final String FULL = "self::full";

  /** The signal that the engine has abandoned the rules that depend on {@link #BUDGET}. */
  public static final String ABANDONED = "self::abandoned";

  /** The signal that another instance of the component is in a long step. */
  public static final String WORKING = "self::working";

  /** The built-in relations of the kind {@link Kind#SIGNAL}. */
  public static final List<String> SIGNALS = List.of(FULL, ABANDONED, WORKING);

  /** The relation {@code (percent, may_wait)} that rules derive to give a request a budget. */
  public static final String BUDGET = "self::budget";

  /** The built-in relation with the generation of a new stream of a reliable channel. */
  public static final String GENERATION = "self::generation";

  /** The built-in event of a node's first tick. */
  public static final String STARTED = "self::started";

  /** The relation that rules derive to attract the requests {@code to any} instance. */
  public static final String LEADS = "self::leads";

  public Relation {
    columns = List.copyOf(columns);
  }

  /** A column; an undeclared one is named {@code #i}, i from 1. */
  public record Column(String name, Type type) {}

  /**
   * What a table adds.
   *
   * @param init rows of the first step
   * @param register present exactly where it keeps one row for each key
   */
  public record Table(
      List<dev.dedalus.value.Row> init, Optional<Register> register, TableMigration migration) {
    public Table {
      init = List.copyOf(init);
    }

    /** Creates a table without a former name, defaults or a {@code log key}. */
    public Table(List<dev.dedalus.value.Row> init, Optional<Register> register) {
      this(init, register, TableMigration.NONE);
    }
  }

  /**
   * {@code key (k) keep max(v)}: of the rows with one key that with the best value; of several such
   * the least.
   *
   * @param key indexes of the key's columns, from 0
   * @param value index of the column that decides
   * @param max whether the greatest is the best, else the least
   */
  public record Register(List<Integer> key, int value, boolean max) {
    public Register {
      key = List.copyOf(key);
    }
  }

  /** Where a relation's facts come from. */
  public enum Kind {
    /** Arrives from a client. */
    REQUEST,
    /** Sent to a client, read by no body. */
    REPLY,
    /** Arrives from a logical node. */
    CHANNEL,
    /** Arrives from the clock. */
    TIMER,
    /** {@code self::clock(wall, elapsed)}: accompanies the other arrivals of a step. */
    CLOCK,
    /** One of the {@link #SIGNALS}, which the runtime can add to any tick. */
    SIGNAL,
    /** Derived by rules, tables included. */
    LOCAL,
    /** Listed by {@code fact} statements. */
    FACT,
    /** A component's addresses, {@code acceptor(addr)}. */
    COMPONENT,
    /** {@code self(addr)}. */
    SELF,
    /** {@code ordinal(addr, i)}. */
    ORDINAL,
    /** {@code shard(g)}: the index of the node's shard. */
    SHARD,
    /** {@code shards(n)}: the number of shards. */
    SHARD_COUNT,
    /**
     * {@link Relation#GENERATION}. Processes of one logical node can disagree on its row, which no
     * client can observe (docs/internals/reliable-channels.md#generations).
     */
    GENERATION,
    /**
     * A relation that changes only when the node starts: {@code incarnation(n)}, {@code
     * self::failed()}, or the relation without columns that {@code recovers from peers as} names.
     */
    INCARNATION
  }

  /** Returns the only fact of {@link #STOPPING}. */
  public static Fact stopping() {
    return new Fact(STOPPING, dev.dedalus.value.Row.EMPTY);
  }

  /** Whether rules derive a relation of this name for the runtime to read. */
  public static boolean isReadByRuntime(String name) {
    return name.equals(BUSY) || name.equals(BUDGET) || name.equals(LEADS);
  }

  /** The number of columns. */
  public int arity() {
    return columns.size();
  }

  /** Whether the relation can hold only one row: it has no columns, or is a keyless register. */
  public boolean hasOneRow() {
    return arity() == 0
        || table.flatMap(Table::register).filter(register -> register.key().isEmpty()).isPresent();
  }

  /** Whether its facts arrive: a channel, request or timer, the clock or a signal. */
  public boolean isArrival() {
    return kind == Kind.REQUEST
        || kind == Kind.CHANNEL
        || kind == Kind.TIMER
        || kind == Kind.CLOCK
        || kind == Kind.SIGNAL;
  }

  /**
   * Whether it is the same in every tick by its kind alone (relations derived from such alone are
   * EDB too).
   */
  public boolean isBuiltIn() {
    return switch (kind) {
      case FACT, COMPONENT, SELF, ORDINAL, SHARD, SHARD_COUNT, GENERATION, INCARNATION -> true;
      case REQUEST, REPLY, CHANNEL, TIMER, CLOCK, SIGNAL, LOCAL -> false;
    };
  }
}
