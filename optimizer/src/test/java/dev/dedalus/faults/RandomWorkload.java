package dev.dedalus.faults;

import dev.dedalus.evaluate.Message;
import dev.dedalus.history.Clients;
import dev.dedalus.history.Operation;
import dev.dedalus.history.Service;
import dev.dedalus.history.WrongAnswerException;
import dev.dedalus.value.Fact;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.ClientValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Connects three random {@link Clients} to a cluster. Each client sends one request at a time, and
 * retries or abandons a request that has no reply. Two different replies to one request cause a
 * {@link WrongAnswerException}.
 */
public final class RandomWorkload {
  public static final int CLIENTS = 3;

  private final FaultyCluster cluster;
  private final SplittableRandom random;
  private final Clients clients;
  private final List<Operation> requests = new ArrayList<>();
  private int lostReplyOneIn;
  private int retries;
  private int heard;

  public RandomWorkload(
      FaultyCluster cluster, Service service, int requestsPerClient, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    this.clients = new Clients(service, CLIENTS, requestsPerClient, random, this::send);
  }

  /** Loses this share of the replies, until {@link #finish}. */
  public void loseReplies(int oneIn) {
    lostReplyOneIn = oneIn;
  }

  /** Takes the new replies. With this probability, a client then sends, retries or abandons. */
  public void step(int oneIn) {
    listen();
    if (random.nextInt(oneIn) == 0) {
      clients.actOne();
    }
  }

  /** Sends any earlier request again, as a network that duplicates messages would. */
  public void duplicate() {
    if (!requests.isEmpty()) {
      submit(requests.get(random.nextInt(requests.size())));
    }
  }

  /** Whether all requests have been sent, and each is answered or abandoned. */
  public boolean isDone() {
    return clients.areAnswered();
  }

  /**
   * Sends the remaining requests and abandons none, after the faults have ended.
   *
   * @param round lets time pass
   */
  public void finish(Runnable round) {
    lostReplyOneIn = 0;
    clients.insist();
    cluster.await(
        this::isDone,
        () -> "all requests are answered: " + clients,
        () -> {
          clients.actAll();
          round.run();
          listen();
        });
  }

  /** Like {@link #finish}, but one more client then reads the whole state. */
  public void finishAndRead(Runnable round) {
    finish(round);
    clients.look();
    finish(round);
  }

  /** Returns all operations with their replies, in the order of clients. */
  public List<Operation> history() {
    return clients.history();
  }

  /** Returns the requests that have been sent, in that order and without replies. */
  public List<Operation> requests() {
    return Collections.unmodifiableList(requests);
  }

  public int retries() {
    return retries;
  }

  /** Gives the new replies to their clients. */
  public void listen() {
    List<Message> replies = cluster.replies();
    for (; heard < replies.size(); heard++) {
      if (lostReplyOneIn == 0 || random.nextInt(lostReplyOneIn) > 0) {
        hear(replies.get(heard));
      }
    }
  }

  /** Gives one reply to its client. */
  public void hear(Message reply) {
    clients.hear((ClientValue) reply.location(), new Fact(reply.relation(), reply.row()));
  }

  private void send(Operation operation) {
    if (requests.contains(operation)) {
      retries++;
    } else {
      requests.add(operation);
    }
    submit(operation);
  }

  private void submit(Operation operation) {
    List<Value> columns = new ArrayList<>(operation.columns());
    if (cluster.placement().program().global(operation.request()).arity() == columns.size()) {
      columns.remove(1); // The request has no `low`, and its relation begins with the client.
    }
    cluster.submit(operation.client(), operation.request(), columns);
  }
}
