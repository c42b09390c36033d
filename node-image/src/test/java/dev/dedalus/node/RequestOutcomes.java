package dev.dedalus.node;

import dev.dedalus.frame.WireInput;
import dev.dedalus.history.Clients;
import dev.dedalus.history.Operation;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.router.request.Answer;
import dev.dedalus.router.request.Requester;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Row;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Passes the replies of simulated routers to the clients, and checks what the routers promise. */
final class RequestOutcomes {
  private record RequestId(ClientValue client, Value id) {}

  private final Clients clients;
  private final Set<RequestId> received = new HashSet<>();

  /** For each request, the number of attempts that no router has reported as not sent. */
  private final Map<RequestId, Integer> possiblySent = new HashMap<>();

  private final List<Runnable> unheard = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  RequestOutcomes(Clients clients) {
    this.clients = clients;
  }

  /** One attempt of a client. */
  final class Attempt implements Requester {
    private final RequestId request;
    private boolean hasEnded;

    Attempt(Operation asked) {
      request = new RequestId(asked.client(), asked.columns().getFirst());
      possiblySent.merge(request, 1, Integer::sum);
    }

    @Override
    public void ended(long id, Answer answer) {
      require(!hasEnded, "two outcomes of " + request);
      hasEnded = true;
      switch (answer) {
        case Answer.Replied reply -> hear(request.client(), reply);
        case Answer.Refused refused -> {
          possiblySent.merge(request, refused.reason().mayHaveTakenEffect() ? 0 : -1, Integer::sum);
          requireHonestRefusals(request);
        }
      }
    }

    void requireEnd() {
      require(hasEnded, "no outcome of " + request);
    }
  }

  /** Records the row of a request that has been sent to a node. */
  void sent(Row row) {
    RequestId request = new RequestId((ClientValue) row.get(0), row.get(1));
    received.add(request);
    requireHonestRefusals(request);
  }

  private void requireHonestRefusals(RequestId request) {
    require(
        !received.contains(request) || possiblySent.getOrDefault(request, 0) > 0,
        "reported as not sent: " + request);
  }

  void hear(ClientValue client, Answer.Replied reply) {
    WireInput row = reply.row();
    Fact fact =
        new Fact(
            reply.reply().name(),
            reply
                .reply()
                .codec()
                .row(new WireInput(row.array(), row.position(), row.position() + row.left())));
    unheard.add(() -> clients.hear(client, fact));
  }

  /** Records a violation. Routers also run on simulated threads, which would hide an exception. */
  void require(boolean condition, String violation) {
    if (!condition) {
      violations.add(violation);
    }
  }

  /**
   * Lets the clients hear their replies.
   *
   * @throws WrongAnswerException after a violation
   */
  void report() {
    unheard.forEach(Runnable::run);
    unheard.clear();
    if (!violations.isEmpty()) {
      throw new WrongAnswerException(violations.getFirst());
    }
  }
}
