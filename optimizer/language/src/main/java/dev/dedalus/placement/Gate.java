package dev.dedalus.placement;

import dev.dedalus.semantics.Relation;
import dev.dedalus.value.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Between two parts of a component: each step of the one is handed over as one batch, and the other
 * takes batches in their order, each once, each in a step of its own, tick by tick (ordered
 * delivery, as in state machine replication). What is handed over is what the one would send on
 * some channels: when a row comes to stand, and when it stands no longer.
 *
 * @param from the part before the gate
 * @param to the part behind it; of the two one at most has several partitions
 * @param channels by name; rules of the one send them to the instance itself, rules of the other
 *     read them
 * @param sealed channels with rows on which several nodes behind send messages in steps of batches
 *     only: each its own rows, and the part before sends them as one message
 * @param broadcast the channels of a keyed gate whose rows go to every partition
 * @param logged the channels of a keyed gate whose rows the upstream node writes to its WAL
 * @param links what only a joint gate has
 */
public record Gate(
    String from,
    String to,
    SortedSet<String> channels,
    Delivery delivery,
    SortedSet<String> sealed,
    SortedSet<String> broadcast,
    SortedSet<String> logged,
    Links links) {
  /** The end of the name of {@link #paused}. */
  public static final String PAUSED = "::'paused";

  /** The end of the name of {@link #outbox}. */
  public static final String OUTBOX = "::'outbox";

  private static final String APPLIED = "::'applied";

  private static final String FEEDBACK = "::'feedback";
  private static final String END = "::'batch";
  private static final String TAKEN = "::'taken";
  private static final String RELEASED = "::'released";
  private static final String SEALED = "::'sealed::";

  /** What else arrives behind a gate, and what waits before it. */
  public enum Delivery {
    /** Nothing else arrives at the part behind, and nothing waits. */
    ORDERED,
    /**
     * The part behind takes arrivals of its own, too, each batch apart from them, and acknowledges
     * each batch after its step. What a step of the part before sends waits until that step's batch
     * and all before it have been acknowledged by every partition behind. If there are several, one
     * that has taken a batch is frozen, and what it sends waits, until all have taken it.
     */
    ACKNOWLEDGED,
    /**
     * Each downstream partition gets only the rows of its keys, and takes its own arrivals after a
     * barrier. The upstream node's messages do not wait (docs/internals/gates.md).
     */
    KEYED,
    /**
     * Like {@link #KEYED}, but a step that cannot be pushed commits atomically in the upstream node
     * and the partitions, and all its messages wait for that commit.
     */
    JOINT
  }

  /**
   * The links of a joint gate (docs/internals/joint-steps.md).
   *
   * @param up the channels from the partitions to the coordinator
   * @param pushed the events among the gate's channels that need no joint step
   * @param guarded the relations of the partitions that a pushed step must not change
   */
  public record Links(Set<String> up, Set<String> pushed, Set<String> guarded) {
    public static final Links NONE = new Links(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public Links {
      up = Collections.unmodifiableSortedSet(new TreeSet<>(up));
      pushed = Collections.unmodifiableSortedSet(new TreeSet<>(pushed));
      guarded = Collections.unmodifiableSortedSet(new TreeSet<>(guarded));
    }
  }

  public Gate {
    channels = Collections.unmodifiableSortedSet(new TreeSet<>(channels));
    sealed = Collections.unmodifiableSortedSet(new TreeSet<>(sealed));
    broadcast = Collections.unmodifiableSortedSet(new TreeSet<>(broadcast));
    logged = Collections.unmodifiableSortedSet(new TreeSet<>(logged));
  }

  /** A gate that seals nothing. */
  public Gate(String from, String to, SortedSet<String> channels, Delivery delivery) {
    this(
        from,
        to,
        channels,
        delivery,
        new TreeSet<>(),
        new TreeSet<>(),
        new TreeSet<>(),
        Links.NONE);
  }

  /** The gate, with sealed channels. */
  public Gate sealing(SortedSet<String> names) {
    return new Gate(from, to, channels, delivery, names, broadcast, logged, links);
  }

  /** Returns this keyed gate with other broadcast and logged channels. */
  public Gate with(SortedSet<String> toAll, SortedSet<String> toWal) {
    return new Gate(from, to, channels, delivery, sealed, toAll, toWal, links);
  }

  /** Returns this joint gate with other links. */
  public Gate with(Links others) {
    return new Gate(from, to, channels, delivery, sealed, broadcast, logged, others);
  }

  /** The channels whose changes the upstream node can commit before they are applied. */
  public Set<String> pushed() {
    return isJoint() ? links.pushed() : channels;
  }

  /** Whether the upstream node reads rows of the partitions. */
  public boolean hasLinksUp() {
    return !links.up().isEmpty();
  }

  /** Whether only joint steps change the rows of a channel. */
  public boolean isJointLink(String channel) {
    return isJoint() && carries(channel) && !links.pushed().contains(channel);
  }

  /** Whether a channel passes the gate in either direction. */
  public boolean carries(String channel) {
    return channels.contains(channel) || links.up().contains(channel);
  }

  /** Whether rows go to the partitions of their keys, as at a keyed and at a joint gate. */
  public boolean isKeyed() {
    return delivery == Delivery.KEYED || isJoint();
  }

  /** Whether the delivery is {@link Delivery#JOINT}. */
  public boolean isJoint() {
    return delivery == Delivery.JOINT;
  }

  /** Whether batches can change durable rows, so that the upstream node logs them. */
  public boolean isLogged() {
    return !logged.isEmpty();
  }

  /** The channels whose rows every downstream partition has. */
  public Set<String> replicated() {
    return isKeyed() ? broadcast : channels;
  }

  /**
   * Carries the messages of a keyed gate to a partition. A large batch has several chunks, and all
   * but the last have {@code more} set.
   */
  public Relation stream() {
    return chunked("::'stream");
  }

  private Relation chunked(String name) {
    return signal(
        name,
        List.of(
            integer("kind"),
            integer("number"),
            new Relation.Column("more", Type.Basic.BOOL),
            new Relation.Column("chunk", Type.Basic.BYTES)));
  }

  /** Carries a partition's messages to the upstream node. Only a joint gate's have chunks. */
  public Relation feedback() {
    return isJoint()
        ? chunked(FEEDBACK)
        : signal(FEEDBACK, List.of(integer("kind"), integer("number")));
  }

  /** Tells the downstream nodes that an upstream node has paused for a copy, or has resumed. */
  public Relation paused() {
    return signal(PAUSED, List.of(new Relation.Column("paused", Type.Basic.BOOL)));
  }

  /** The logged batches in the upstream node's WAL, in chunks. */
  public Relation outbox() {
    return stored(
        OUTBOX,
        List.of(
            integer("partition"),
            integer("number"),
            integer("index"),
            new Relation.Column("chunk", Type.Basic.BYTES)));
  }

  /**
   * The number of the last logged batch that a partition has applied, if any. The upstream node
   * stores the last that it has deleted from its outbox. A joint step that changes durable rows of
   * the partition also takes a number.
   */
  public Relation applied() {
    return stored(APPLIED, List.of(integer("partition"), integer("number")));
  }

  /** Whether a relation of a WAL or of a copy belongs to a gate instead of the program. */
  public static boolean stores(String relation) {
    return relation.endsWith(OUTBOX) || relation.endsWith(APPLIED);
  }

  /** The relations that the gate adds to the WAL of one of its parts. */
  public List<Relation> storedAt(String part) {
    if (!isLogged()) {
      return isJoint() ? List.of(applied()) : List.of();
    }
    return part.equals(from) ? List.of(applied(), outbox()) : List.of(applied());
  }

  /**
   * A channel of the gate as it travels: number of the batch, from 0; tick of its step, from 0;
   * whether the row comes (1), is there in that tick only (0) or goes (-1); then the row.
   */
  public static Relation travelling(Relation channel) {
    List<Relation.Column> columns =
        new ArrayList<>(List.of(integer("batch"), integer("tick"), integer("change")));
    columns.addAll(channel.columns());
    return new Relation(channel.name(), channel.kind(), columns, channel.table());
  }

  /** What follows the rows of a batch: its number, and how many rows it has. */
  public Relation end() {
    return signal(END, List.of(integer("batch"), integer("rows")));
  }

  /** What a node behind answers once it has taken a batch: the batch's number. */
  public Relation taken() {
    return signal(TAKEN, List.of(integer("batch")));
  }

  /** What follows once all of several nodes behind have taken a batch: its number. */
  public Relation released() {
    return signal(RELEASED, List.of(integer("batch")));
  }

  /**
   * A sealed channel as it travels from a node behind: number of the batch in whose step the
   * message is sent; where it goes; then the message.
   */
  public Relation sealed(Relation channel) {
    List<Relation.Column> columns =
        new ArrayList<>(
            List.of(integer("batch"), new Relation.Column("location", Type.Basic.NODE)));
    columns.addAll(channel.columns());
    return new Relation(sealed(channel.name()), Relation.Kind.CHANNEL, columns, Optional.empty());
  }

  /** The name of what travels for a sealed channel. */
  public String sealed(String channel) {
    return to + SEALED + channel;
  }

  /** What travels for the gate beside its channels. */
  public List<Relation> signals() {
    return switch (delivery) {
      case ORDERED -> List.of(end());
      case ACKNOWLEDGED -> List.of(end(), taken(), released());
      case KEYED, JOINT -> List.of(stream(), feedback());
    };
  }

  /** The names of what comes to a part through the gate. */
  public Set<String> arrivingAt(String part) {
    Set<String> names = new TreeSet<>();
    names.add(paused().name());
    if (isKeyed()) {
      names.add((part.equals(from) ? feedback() : stream()).name());
    } else if (part.equals(from)) {
      names.add(taken().name());
      sealed.forEach(channel -> names.add(sealed(channel)));
    } else {
      names.addAll(channels);
      names.add(end().name());
      names.add(released().name());
    }
    return names;
  }

  private Relation signal(String name, List<Relation.Column> columns) {
    return new Relation(to + name, Relation.Kind.CHANNEL, columns, Optional.empty());
  }

  private Relation stored(String name, List<Relation.Column> columns) {
    return new Relation(to + name, Relation.Kind.LOCAL, columns, Optional.empty());
  }

  private static Relation.Column integer(String name) {
    return new Relation.Column(name, Type.Basic.INT);
  }
}
