package dev.dedalus.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.dedalus.evaluate.Message;
import dev.dedalus.evaluate.StepSettings;
import dev.dedalus.testing.service.ServerTest;
import dev.dedalus.testing.service.ServiceModel;
import dev.dedalus.testing.service.ServiceState;
import dev.dedalus.testing.service.Stamp;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only server of a service on both engines, beside the one-node model. All three must give the
 * same replies, and store the same rows. The service must not depend on the time.
 */
final class TwinService {
  private static final int ELECTION_ROUNDS = 10;

  private final TwinNode server;
  private final ServiceModel model;
  private ServiceState state;
  private long id;

  TwinService(String program) {
    this.server = new TwinNode(program, StepSettings.STANDARD);
    this.model = new ServiceModel(server.program().service().orElseThrow());
    this.state = model.initial();
    for (int round = 0; round < ELECTION_ROUNDS; round++) {
      settle(new Fact("raft::watch", Row.EMPTY));
    }
  }

  /** Sends a request, and returns its reply without the id. */
  String ask(String name, Object... fields) {
    id++;
    Fact request =
        TwinNode.request(name, Stream.concat(Stream.of(id, id), Stream.of(fields)).toArray());
    List<Fact> replies = settle(request);
    ServiceModel.Outcome expected =
        model.execute(state, ServerTest.withoutLow(request), new Stamp(0, 0));
    assertTrue(
        replies.size() == 1 && expected.allows(replies.getFirst()),
        () -> request + " in " + state + " gets " + replies + ", not " + expected.reply());
    state = expected.next();
    assertEquals(
        state,
        new ServiceState(
            model.service().tables().stream()
                .flatMap(table ->
                    server.compiled().rows(table.name()).stream()
                        .map(row -> new Fact(table.name(), row.slice(0, table.columns().size()))))
                .toList()),
        request::toString);
    Row reply = replies.getFirst().row();
    return replies.getFirst().relation().replace("client::", "") + reply.slice(2, reply.arity());
  }

  /** Returns the rows of all tables. */
  String rows() {
    return state.rows().stream()
        .map(row -> row.relation() + row.row())
        .collect(Collectors.joining(" "));
  }

  private List<Fact> settle(Fact first) {
    List<Fact> replies = new ArrayList<>();
    Deque<Fact> arrivals = new ArrayDeque<>(List.of(first));
    while (!arrivals.isEmpty()) {
      for (Message sent : server.sends(List.of(arrivals.remove()))) {
        if (sent instanceof Message(String relation, Value.ClientValue client, Row row)) {
          replies.add(
              new Fact(
                  relation,
                  Row.of(Stream.concat(Stream.of(client), row.values().stream()).toList())));
        } else {
          arrivals.add(new Fact(sent.relation(), sent.row()));
        }
      }
    }
    return replies;
  }
}
