package dev.dedalus.quota;

import dev.dedalus.transport.AnswerCredit;
import dev.dedalus.transport.AnswerCredit.Priority;
import dev.dedalus.transport.QuotaGrant;
import dev.dedalus.transport.QuotaGrant.Signal;
import dev.dedalus.transport.QuotaQuery;
import dev.dedalus.value.Value.NodeValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The credit that a router has at nodes that host the same shards. Used by the router's thread.
 *
 * <p>The router <em>charges</em> a request when it sends it, and <em>settles</em> it when the
 * request ends. A query carries the total that is settled. The node's answer reflects those
 * requests, so its grant must cover only what has been charged beyond that total.
 *
 * <p>A node that is slow or down must not stop a protocol that tolerates its failure. While a node
 * does not answer, its grant therefore limits only the requests in flight. A node that lacks disk
 * space counts as down, as long as its component survives that.
 */
public final class RouterCredit {
  /** How long a grant is valid. */
  static final long GRANT_MILLIS = 5_000;

  /**
   * How long an exceeded quota still counts after the node's last answer. This covers a restart.
   */
  static final long EXCEEDED_MILLIS = 60_000;

  /** How long a new router waits for a node that neither answers nor refuses the connection. */
  static final long START_MILLIS = 2_000;

  /** The time without an answer after which a node counts as slow or down. */
  static final long SILENT_MILLIS = 200;

  /** The limit of the requests in flight while a node has no valid grant. */
  static final long DEFAULT_BYTES = 32L * 1024 * 1024;

  /** The time between queries when nothing is sent, and between attempts to reach a node. */
  static final long POLL_MILLIS = 500;

  /**
   * The time between queries while a node that can be reached grants nothing or does not answer.
   */
  static final long BLOCKED_POLL_MILLIS = 50;

  /** A node holds a request as a message, in its tables and in the WAL's buffer. */
  private static final int COPIES = 3;

  private static final int OVERHEAD_BYTES = 512;
  private static final long NEVER = Long.MIN_VALUE / 2;

  private final List<Account> accounts;
  private final BiFunction<String, QuotaQuery, QuotaQuery.Outcome> network;
  private long nowMillis;
  private long startMillis = NEVER;
  private long charged;
  private long settled;

  /** A total up to which every node is known to allow charges. */
  private long covered;

  private long smallestGrantBytes;
  private @Nullable String exceeded;
  private boolean lacksQuorum;
  private @Nullable String backlogged;

  /** The instance that claims to lead, by component. */
  private final Map<String, Integer> leaders = new HashMap<>();

  private final AnswerAccounts answers = new AnswerAccounts();

  /** The number of the latest query to any node, and the least that each node should answer. */
  private long lastQuery;

  private long wantedQuery;
  private Headroom headroom = new Headroom(0, 0);

  /**
   * The least distance of a node to its quota, as last known.
   *
   * @param query the number of the oldest query on whose answer it rests
   */
  record Headroom(long bytes, long query) {}

  /**
   * Creates the credit of a router that has no grant yet.
   *
   * @param nodes the nodes that hold state
   * @param network sends a query to a node
   */
  public RouterCredit(
      List<StatefulNode> nodes, BiFunction<String, QuotaQuery, QuotaQuery.Outcome> network) {
    this.accounts = nodes.stream().map(Account::new).toList();
    this.network = network;
  }

  /** Returns the amount to charge for a request with a row of this size. */
  public static long cost(int rowBytes) {
    return (long) COPIES * rowBytes + OVERHEAD_BYTES;
  }

  /** Returns which node's quota is exceeded and by what, or null if none is. */
  public @Nullable String exceeded() {
    return exceeded;
  }

  /** Returns a node with a reliable channel at its limit, or null if there is none. */
  @Nullable String backlogged() {
    return backlogged;
  }

  /** Returns the instance that has last begun to derive {@code self::leads()}, or null. */
  @Nullable Integer leader(String component) {
    return leaders.get(component);
  }

  /**
   * Returns whether every node's credit covers a request. One request is covered by any grant, as
   * long as it is the only one.
   */
  public boolean covers(long cost) {
    if (charged + cost <= covered) {
      return true;
    }
    for (Account account : accounts) {
      if (charged + cost > account.end() && !(charged == account.base() && account.bytes() > 0)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether more nodes of a replicated component are down than it survives. */
  boolean lacksQuorum() {
    return lacksQuorum;
  }

  /** Returns whether the protocol continues without a node, because the node lacks disk space. */
  boolean bypasses(String node) {
    for (Account account : accounts) {
      if (account.ignored
          && account.grant.bytes() == QuotaGrant.DISK_FULL
          && account.node.name().equals(node)) {
        return true;
      }
    }
    return false;
  }

  AnswerAccounts answers() {
    return answers;
  }

  /** Returns the size of the smallest grant, whether or not it has been used. */
  long smallestGrantBytes() {
    return smallestGrantBytes;
  }

  Headroom headroom() {
    return headroom;
  }

  /** Returns the least number of the queries that will be sent from now on. */
  long nextQuery() {
    return lastQuery + 1;
  }

  /** Asks all nodes again, as soon as they have answered their last queries. */
  void askAgain() {
    wantedQuery = nextQuery();
    refresh(false);
  }

  /** Records that a request has been sent. */
  public void charge(long cost) {
    charged += cost;
  }

  /** Records that a request that was charged has ended. */
  public void settle(long cost) {
    settled += cost;
  }

  /** Records a node's answer. */
  public void granted(String node, QuotaGrant grant) {
    for (Account account : accounts) {
      if (account.node.name().equals(node)) {
        account.answered(grant);
        if (account.answeredQuery < wantedQuery) {
          account.refresh(false);
        }
      }
    }
    summarize();
  }

  /**
   * Advances the clock. Call this regularly, once the addresses of the nodes are known.
   *
   * @param now the time in milliseconds on a monotonic clock
   */
  public void advance(long now) {
    nowMillis = now;
    startMillis = startMillis == NEVER ? now : startMillis;
    refresh(false);
  }

  /**
   * Sends the queries that are due.
   *
   * @param waiting whether requests wait for credit
   */
  public void refresh(boolean waiting) {
    if (startMillis != NEVER) {
      for (Account account : accounts) {
        account.refresh(waiting);
      }
      summarize();
    }
  }

  private void summarize() {
    covered = Long.MAX_VALUE;
    smallestGrantBytes = Long.MAX_VALUE;
    exceeded = null;
    lacksQuorum = false;
    answers.clearCredit();
    for (Account account : accounts) {
      account.ignored = account.isImpaired() && survives(account.node, Account::isImpaired);
      lacksQuorum |=
          account.node.survives() > 0
              && account.isDown()
              && !survives(account.node, Account::isDown);
      account.limitAnswers();
      covered = Math.min(covered, account.end());
      smallestGrantBytes = Math.min(smallestGrantBytes, account.bytes());
      if (exceeded == null
          && !account.ignored
          && nowMillis - account.answeredMillis <= EXCEEDED_MILLIS) {
        exceeded = account.reason;
      }
    }
    summarizeHeadroom();
    summarizeSignals();
  }

  private void summarizeSignals() {
    backlogged = null;
    leaders.clear();
    Map<String, Long> since = new HashMap<>();
    for (Account account : accounts) {
      if (account.signals(Signal.BACKLOGGED)) {
        backlogged = account.node.name();
      }
      NodeValue instance = account.node.logical();
      if (account.signals(Signal.LEADS)
          && !account.isDown()
          && account.leadsMillis > since.getOrDefault(instance.component(), NEVER)) {
        since.put(instance.component(), account.leadsMillis);
        leaders.put(instance.component(), instance.ordinal());
      }
    }
  }

  /** A silent node does not delay the news from the others, which have the same rows. */
  private void summarizeHeadroom() {
    long bytes = Long.MAX_VALUE;
    long query = Long.MAX_VALUE;
    for (Account account : accounts) {
      if (account.isValid() && !account.ignored) {
        bytes = Math.min(bytes, account.grant.headroomBytes());
        query = account.isSilent() ? query : Math.min(query, account.answeredQuery);
      }
    }
    if (query != Long.MAX_VALUE) {
      headroom = new Headroom(bytes, query);
    }
  }

  /** Returns whether a node's component survives the loss of all its nodes that match. */
  private boolean survives(StatefulNode node, Predicate<Account> lost) {
    return accounts.stream()
            .filter(lost)
            .map(account -> account.node.logical())
            .filter(logical -> logical.component().equals(node.logical().component()))
            .distinct()
            .count()
        <= node.survives();
  }

  /** The credit at one node. */
  private final class Account {
    private final StatefulNode node;
    private QuotaGrant grant = new QuotaGrant(0, 0, "");
    private @Nullable String reason;
    private long answeredMillis = NEVER;
    private long triedMillis = NEVER;

    /** When the node began to claim the lead. A deposed leader may not know of its successor. */
    private long leadsMillis = NEVER;

    /** When the oldest query that has no answer was attempted. */
    private long pendingMillis = NEVER;

    private QuotaQuery.Outcome outcome = QuotaQuery.Outcome.CONNECTING;

    /** Whether the protocol continues without this node, so that its quota does not apply. */
    private boolean ignored;

    /** The totals of {@link AnswerAccounts} when the pending query was first attempted. */
    private long answersAtQuery;

    private long repliesAtQuery;

    /** The total of settled answers that the grant reflects. */
    private long answersAtGrant;

    private long pendingQuery;
    private long answeredQuery;

    Account(StatefulNode node) {
      this.node = node;
    }

    void answered(QuotaGrant answer) {
      leadsMillis = grant.signals().contains(Signal.LEADS) ? leadsMillis : nowMillis;
      grant = answer;
      answersAtGrant = answersAtQuery;
      answeredQuery = pendingQuery;
      reason = answer.exceeded().isEmpty() ? null : node.name() + ": " + answer.exceeded();
      answeredMillis = nowMillis;
      pendingMillis = NEVER;
    }

    void refresh(boolean waiting) {
      if (isQueryDue(waiting)) {
        triedMillis = nowMillis;
        if (pendingMillis == NEVER) {
          pendingMillis = nowMillis;
          pendingQuery = ++lastQuery;
          answersAtQuery = answers.settledBytes();
          repliesAtQuery = answers.repliedBytes();
        }
        outcome = network.apply(node.name(), new QuotaQuery(settled));
      }
    }

    private boolean isQueryDue(boolean waiting) {
      if (pendingMillis != NEVER) {
        return nowMillis - triedMillis
            >= (outcome == QuotaQuery.Outcome.CONNECTING || outcome == QuotaQuery.Outcome.SENT
                ? BLOCKED_POLL_MILLIS
                : POLL_MILLIS);
      }
      if (ignored) {
        return nowMillis - triedMillis >= POLL_MILLIS;
      }
      return nowMillis - triedMillis
              >= (grant.bytes() <= 0 || signals(Signal.BACKLOGGED)
                  ? BLOCKED_POLL_MILLIS
                  : POLL_MILLIS)
          || settled - grant.settled() > (waiting ? 0 : Math.max(0, grant.bytes()) / 4)
          || answeredQuery < wantedQuery
          || haveAnswersGrown(waiting);
    }

    private boolean haveAnswersGrown(boolean waiting) {
      return grant.answers().isPresent()
          && ((waiting && answers.settledBytes() > answersAtGrant)
              || answers.repliedBytes() - repliesAtQuery
                  > grant.answers().get().bytes(Priority.SESSION) / 4);
    }

    void limitAnswers() {
      if (isAwaited()) {
        answers.awaitCredit();
      } else if (isValid() && !ignored && grant.answers().isPresent()) {
        answers.limit(grant.answers().get(), isSilent() ? answers.settledBytes() : answersAtGrant);
      }
    }

    boolean signals(Signal signal) {
      return isValid() && grant.signals().contains(signal);
    }

    boolean isDown() {
      return switch (outcome) {
        case UNREACHABLE -> pendingMillis != NEVER;
        case SENT, CONNECTING -> !isValid() && !isAwaited();
      };
    }

    /** Returns whether the node is down or lacks disk space. */
    boolean isImpaired() {
      return isDown()
          || (isValid()
              && (grant.bytes() == QuotaGrant.DISK_FULL
                  || (reason == null
                      && grant.answers().filter(AnswerCredit::lacksDisk).isPresent())));
    }

    /** Returns whether a new router still waits for the node's first answer. */
    private boolean isAwaited() {
      return !isValid()
          && (startMillis == NEVER || nowMillis - startMillis < START_MILLIS)
          && (outcome == QuotaQuery.Outcome.CONNECTING || outcome == QuotaQuery.Outcome.SENT);
    }

    private boolean isSilent() {
      return pendingMillis != NEVER && nowMillis - pendingMillis > SILENT_MILLIS;
    }

    private boolean isValid() {
      return nowMillis - answeredMillis <= GRANT_MILLIS;
    }

    /** Returns the total from which the credit counts. */
    long base() {
      return isValid() && !isSilent() && !ignored ? grant.settled() : settled;
    }

    long bytes() {
      if (isValid() && !ignored) {
        return Math.max(0, grant.bytes());
      }
      return isAwaited() ? 0 : DEFAULT_BYTES;
    }

    long end() {
      return base() + bytes();
    }
  }
}
