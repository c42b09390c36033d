package dev.dedalus.courier;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.semantics.contract.RouterProtocol;
import dev.dedalus.semantics.contract.ToRouter;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Mistakes in flow control, each with a scenario that exposes it. Those of the replicas edit the
 * expansion. Those of the courier change its messages.
 */
enum FlowMutant {
  NONE(FlowScenario.TWO_STAGES, ""),
  NO_FLOW_CONTROL(FlowScenario.LOOP_CORRECTED, "out of memory"),
  A_FULL_OUTBOX_HOLDS_THE_STREAM(FlowScenario.QUESTIONS_AMONG_POSTS, "deadlock"),
  MESSAGES_OVERTAKE_PARKED_ONES(
      FlowScenario.TWO_STAGES,
      "repeated or reordered",
      "(out_of_turn\\(\\) :- raft::arriving_pair\\(w, r, u\\))",
      "$1, u == 0"),
  A_ROUND_IGNORES_THE_ORDER_OF_A_PAIR(
      FlowScenario.ORDER_FORCES_A_BACKLOG,
      "repeated or reordered",
      "!raft::first_parked\\(w, r, u, n\\)",
      "$0, n < 0"),
  PAIRS_HAVE_THE_SLOT_OF_THE_SENDER(
      FlowScenario.REQUEST_AND_REPLY,
      "deadlock",
      "(raft::kept::\\S+\\(.*\"\", )\\(u, 0, false\\)",
      "$1(w + 1, 0, false)"),
  AN_UNKNOWN_SENDER_BLOCKS_NOTHING(
      FlowScenario.UPGRADE,
      "repeated or reordered",
      "raft::first_parked\\(w, r, raft::unknown_sender, _\\)",
      "$0, w < 0"),
  REPLICAS_TEST_THEIR_OWN_OUTBOX(
      FlowScenario.TWO_STAGES,
      "replicas diverge",
      "raft::entry_allowance\\(_, false\\)\\.",
      "$0 raft::said((2, 5, 0x)) :- raft::multiplying(_), raft::letter_bytes(g, z), g >= 0, z > 2000."),
  PARKED_ROWS_ARE_IN_ANOTHER_SLOT(
      FlowScenario.TWO_STAGES,
      "deadlock|no end|repeated or reordered",
      "(raft::(stores_letter\\(n, |arriving_pair\\())w(, (raft::parking|r, u\\) :-))",
      "$1w * 0$3"),
  NO_STAGES(FlowScenario.THREE_STAGES, "deadlock", "(fact raft::stage\\(\\d+, )\\d+", "$11"),
  EVERY_MESSAGE_THAT_SENDS_IS_PARKED(
      FlowScenario.CHAINS_ABOVE_THE_LIMIT,
      "deadlock",
      "raft::sent_messages\\(n\\), n > 1",
      "raft::sent_messages(n), n > 0"),
  REQUESTS_IGNORE_PARKED_MESSAGES(FlowScenario.STEADY_REQUESTS, "deadlock|out of memory"),
  MESSAGES_MAY_TAKE_ALL_THE_SPACE(FlowScenario.LOOP_CORRECTED, "a stall .*|out of memory"),
  EVERY_DELIVERY_NEEDS_CREDIT(FlowScenario.UPGRADE_ABOVE_THE_QUOTA, "deadlock"),
  ONLY_MULTIPLYING_ENTRIES_RESUME(FlowScenario.LOOP_CORRECTED, "deadlock");

  private static final long UNLIMITED = 1L << 40;

  final FlowScenario scenario;

  /** The violations that the mistake can cause. */
  final String violation;

  private final String pattern;
  private final String replacement;

  FlowMutant(FlowScenario scenario, String violation) {
    this(scenario, violation, "", "");
  }

  FlowMutant(FlowScenario scenario, String violation, String pattern, String replacement) {
    this.scenario = scenario;
    this.violation = violation;
    this.pattern = pattern;
    this.replacement = replacement;
  }

  boolean editsExpansion() {
    return !pattern.isEmpty();
  }

  String edited(String expansion) {
    assertTrue(Pattern.compile(pattern).matcher(expansion).find(), pattern);
    return expansion.replaceAll(pattern, replacement);
  }

  boolean admitsRequest(CourierCluster cluster, Courier courier) {
    return this == REQUESTS_IGNORE_PARKED_MESSAGES
        ? IntStream.range(0, cluster.shards()).mapToLong(cluster::outboxBytes).sum()
            <= cluster.spaceBytes / 16
        : !courier.refusesSenders();
  }

  Optional<List<Value>> sent(
      CourierCluster cluster, int shard, String channel, List<Value> columns) {
    if (channel.equals(RouterProtocol.name(ToServer.Deliver.class))) {
      return delivery(cluster, shard, columns);
    }
    boolean isDropped =
        this == ONLY_MULTIPLYING_ENTRIES_RESUME
            && channel.equals(RouterProtocol.name(ToServer.ResumeParked.class))
            && new Columns(columns).tuples(1).stream().noneMatch(task -> task.flag(5));
    return Optional.of(columns).filter(_ -> !isDropped);
  }

  private Optional<List<Value>> delivery(CourierCluster cluster, int shard, List<Value> columns) {
    Columns first = new Columns(columns).tuples(1).getFirst();
    Optional<List<Value>> unlimited =
        Optional.of(
            List.of(
                columns.getFirst(),
                map(columns.getLast(), one -> with(with(one, 5, UNLIMITED), 6, Value.of(true)))));
    return switch (this) {
      case NO_FLOW_CONTROL -> unlimited;
      case A_FULL_OUTBOX_HOLDS_THE_STREAM ->
          unlimited.filter(_ ->
              !cluster.courierList().getFirst().contract().handler(first.number(2)).sends()
                  || cluster.outboxBytes(shard) <= cluster.spaceBytes / 16);
      case EVERY_DELIVERY_NEEDS_CREDIT -> Optional.of(columns).filter(_ -> first.number(5) > 0);
      default -> Optional.of(columns);
    };
  }

  /** A courier that sees no parked messages never finds three quarters of the space in use. */
  Row received(String reply, Row row) {
    if (this != MESSAGES_MAY_TAKE_ALL_THE_SPACE
        || !reply.equals(RouterProtocol.name(ToRouter.Status.class))) {
      return row;
    }
    Columns status = new Columns(row.values());
    long parked = status.tuples(9).stream().mapToLong(one -> one.number(1)).sum();
    Columns mail = status.tuple(4);
    status = with(status, 4, new Value.TupleValue(with(mail, 0, mail.number(0) - parked).values()));
    status = with(status, 7, new Value.TupleValue(with(status.tuple(7), 3, 0).values()));
    return Row.of(with(status, 9, new Value.SetValue(List.of())).values());
  }

  /** Changes each tuple of a set. */
  static Value map(Value set, UnaryOperator<Columns> change) {
    return new Value.SetValue(
        new Columns(List.of(set))
            .tuples(0).stream()
                .<Value>map(one -> new Value.TupleValue(change.apply(one).values()))
                .toList());
  }

  static Columns with(Columns row, int column, long number) {
    return with(row, column, Value.of(number));
  }

  private static Columns with(Columns row, int column, Value value) {
    List<Value> values = new ArrayList<>(row.values());
    values.set(column, value);
    return new Columns(values);
  }
}
