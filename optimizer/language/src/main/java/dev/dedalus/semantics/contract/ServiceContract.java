package dev.dedalus.semantics.contract;

import dev.dedalus.encoding.CanonicalBytes;
import dev.dedalus.library.RaftSchema;
import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.StoredAnswers;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.BytesValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a replicated service needs from the processes that run it. A plan holds only the expansion
 * of a service, without its library revision, so everything follows from the expansion's
 * declarations and facts. The contract of any other program is empty.
 *
 * @param reads the requests that change nothing
 * @param senders the requests that can send a message
 * @param topics the topics of each request that can wait: that of the whole request, and then those
 *     of the rows that it reads
 * @param handlers the channels and the tables of timers, by tag
 * @param hasFlowControl whether each delivery and firing has an allowance, as from revision 6 on;
 *     false without handlers
 * @param channels the channels on which routers may send a {@link ToServer} message
 */
public record ServiceContract(
    Set<String> reads,
    Set<String> senders,
    Map<String, List<Topic>> topics,
    SequencedMap<Long, Handler> handlers,
    boolean hasFlowControl,
    Set<String> channels) {
  private static final ServiceContract EMPTY =
      new ServiceContract(Set.of(), Set.of(), Map.of(), new LinkedHashMap<>(), false, Set.of());

  /**
   * A fact of {@link RouterProtocol#TOPIC}.
   *
   * @param fields a byte for the position of each field that selects the topic
   */
  public record Topic(String request, long number, BytesValue fields) {}

  record SenderFact(String request, long tag) {}

  record HandlerFact(long tag, String name, boolean isTimer) {}

  record StageFact(long tag, long stage, boolean sends) {}

  /** Whether a program is the expansion of a service, by a durable table of every revision. */
  public static boolean isService(CheckedProgram program) {
    return program.components().size() == 1
        && StoredAnswers.tables(program, program.components().getFirst().name())
            .contains(RaftSchema.UNKEYED_REPLIES.qualified());
  }

  /** Derives the contract of a program. */
  public static ServiceContract of(CheckedProgram program) {
    if (!isService(program)) {
      return EMPTY;
    }
    Component server = program.components().getFirst();
    SequencedMap<Long, Handler> handlers = handlers(server);
    return new ServiceContract(
        program.requests().stream()
            .map(Request::relation)
            .filter(name -> server.relations().containsKey(RaftSchema.Role.READ.of(name)))
            .collect(Collectors.toUnmodifiableSet()),
        facts(server, RouterProtocol.SENDER, SenderFact.class)
            // The expansion adds a fact without a name, so that the relation always exists.
            .filter(fact -> !fact.request().isEmpty())
            .map(SenderFact::request)
            .collect(Collectors.toUnmodifiableSet()),
        facts(server, RouterProtocol.TOPIC, Topic.class)
            .sorted(Comparator.comparingLong(Topic::number))
            .collect(Collectors.groupingBy(Topic::request)),
        handlers,
        !handlers.isEmpty()
            && facts(server, RouterProtocol.STAGE, StageFact.class).findAny().isPresent(),
        RouterProtocol.messages(ToServer.class)
            .map(RouterProtocol::name)
            .filter(name -> program.globals().containsKey(name))
            .collect(Collectors.toUnmodifiableSet()));
  }

  private static SequencedMap<Long, Handler> handlers(Component server) {
    Map<Long, StageFact> stages = new LinkedHashMap<>();
    facts(server, RouterProtocol.STAGE, StageFact.class).forEach(one -> stages.put(one.tag(), one));
    SequencedMap<Long, Handler> handlers = new LinkedHashMap<>();
    for (HandlerFact one : facts(server, RouterProtocol.HANDLER, HandlerFact.class).toList()) {
      StageFact stage = stages.getOrDefault(one.tag(), new StageFact(one.tag(), 0, false));
      handlers.put(
          one.tag(),
          new Handler(one.tag(), one.name(), one.isTimer(), (int) stage.stage(), stage.sends()));
    }
    return Collections.unmodifiableSequencedMap(handlers);
  }

  private static <T> Stream<T> facts(Component server, String relation, Class<T> type) {
    return server.facts().getOrDefault(relation, List.of()).stream()
        .map(row -> RecordRows.read(type, row.values()));
  }

  /** Returns the names that an access rule can allow. */
  public static List<String> permissions(CheckedProgram program) {
    return Stream.concat(
            program.requests().stream().map(Request::relation),
            Stream.of(RouterProtocol.DEAD_LETTERS).filter(_ -> of(program).needsCourier()))
        .toList();
  }

  /** Whether routers must carry messages or start rounds of timers. */
  public boolean needsCourier() {
    return !handlers.isEmpty();
  }

  /** Returns the handler with a tag of the program. */
  public Handler handler(long tag) {
    return Objects.requireNonNull(handlers.get(tag));
  }

  /** Whether a request has a reply that is marked {@code waits}. */
  public boolean canWait(String request) {
    return topics.containsKey(request);
  }

  /** Returns the hashes by which leaders report the topics of a request. */
  public List<Long> topicsOf(Fact request) {
    List<Long> hashes = new ArrayList<>();
    for (Topic topic : topics.getOrDefault(request.relation(), List.of())) {
      List<Value> values = new ArrayList<>(List.of(Value.of(topic.number())));
      for (byte field : topic.fields().array()) {
        values.add(request.row().get(field));
      }
      hashes.add(
          CanonicalBytes.hash(
              values.size() == 1 ? values.getFirst() : new Value.TupleValue(values)));
    }
    return hashes.stream().distinct().toList();
  }

  /** Whether a request changes nothing. */
  public boolean isRead(String request) {
    return reads.contains(request);
  }
}
