package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ServiceContract;
import dev.dedalus.semantics.contract.ToRouter.Notification;
import dev.dedalus.semantics.contract.ToRouter.TopicEvent;
import dev.dedalus.semantics.contract.ToServer;
import dev.dedalus.value.Fact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Decides when the waiting requests of a router are tried again
 * (docs/decisions/0074-waiters-live-in-routers.md). Equal requests form a group. A group is stale
 * from a change that concerns it, until a later attempt has had to wait.
 *
 * @param <W> the owner's state of one request, compared by identity
 */
public final class WaitScheduler<W> {
  static final long PERIOD_MILLIS = 250;

  /**
   * The limit of a shard's repeated attempts in flight, so that waiters do not fill the router's
   * window.
   */
  static final int ATTEMPTS_MAX = 256;

  /** How long a subscription outlasts the last waiter. */
  private static final long LINGER_MILLIS = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final ServiceContract contract;
  private final ServerLinks links;
  private final LongSupplier clock;
  private final Consumer<Attempt> sender;
  private final List<Feed> feeds;
  private final Map<Fact, Group> groups = new HashMap<>();
  private final Map<W, Member> members = new HashMap<>();
  private final NavigableSet<Member> byDeadline =
      new TreeSet<>(
          Comparator.<Member>comparingLong(one -> one.deadlineMillis)
              .thenComparingLong(one -> one.number));
  private long lastNumber;

  /** The subscription to one shard. */
  private final class Feed {
    final LeaderContact leader = new LeaderContact();
    final Map<Long, Set<Group>> byTopic = new LinkedHashMap<>();
    final NavigableSet<Group> alarms =
        new TreeSet<>(
            Comparator.<Group>comparingLong(one -> one.alarm).thenComparingLong(one -> one.number));
    final SequencedSet<Group> stale = new LinkedHashSet<>();
    final SequencedSet<Member> due = new LinkedHashSet<>();
    final List<Member> refused = new ArrayList<>();
    long issue = -1;
    long clockOffset;
    long renewMillis;
    long neededMillis = -1;
    int parked;
    int attempts;
  }

  private final class Group {
    final long number = ++lastNumber;
    final Fact request;
    final Feed feed;
    final List<Long> watched;
    final boolean isRead;
    final NavigableSet<Member> parked = new TreeSet<>(Comparator.comparingLong(one -> one.number));
    long changes;
    long futileAt;
    long alarm = NEVER;
    int size;
    int attempts;
    int successes;

    Group(Fact request, Feed feed) {
      this.request = request;
      this.feed = feed;
      this.watched = contract.topicsOf(request);
      this.isRead = contract.isRead(request.relation());
      watched.forEach(topic ->
          feed.byTopic.computeIfAbsent(topic, _ -> LinkedHashSet.newLinkedHashSet(1)).add(this));
    }

    void change() {
      changes++;
      feed.stale.add(this);
    }

    void setAlarm(long time) {
      feed.alarms.remove(this);
      alarm = time;
      if (time != NEVER) {
        feed.alarms.add(this);
      }
    }
  }

  private final class Member {
    final long number = ++lastNumber;
    final W waiter;
    final Group group;
    final long deadlineMillis;
    boolean isOver;

    /** Whether it needs an attempt after the one in flight. */
    boolean isWoken;

    Member(W waiter, Group group, long deadlineMillis) {
      this.waiter = waiter;
      this.group = group;
      this.deadlineMillis = deadlineMillis;
    }

    boolean isPresent() {
      return equals(members.get(waiter));
    }

    boolean unpark() {
      boolean wasParked = group.parked.remove(this);
      group.feed.parked -= wasParked ? 1 : 0;
      return wasParked;
    }
  }

  /** One execution of a request. Its sender must report exactly one outcome. */
  public final class Attempt {
    private final List<Member> served;
    private final Group group;
    private final long changes;
    private final boolean isLast;
    private final int weight;

    private Attempt(List<Member> served, boolean isFirst) {
      this.served = served;
      this.group = served.getFirst().group;
      this.changes = group.changes;
      this.isLast = served.getFirst().isOver;
      this.weight = isFirst ? 0 : 1;
      served.forEach(member -> member.isWoken = false);
      group.attempts += weight;
      group.feed.attempts += weight;
    }

    /** Returns the remaining waiters: one for a command, and any number for a read. */
    public List<W> waiters() {
      return served.stream().filter(Member::isPresent).map(one -> one.waiter).toList();
    }

    /** Whether the time is over, so that the attempt must not wait. */
    public boolean isLast() {
      return isLast;
    }

    /** Whether the request has not been sent before. */
    public boolean isFirst() {
      return weight == 0;
    }

    /** Reports that the service has withheld its reply. */
    public void mustWait() {
      group.futileAt = Math.max(group.futileAt, changes);
      group.successes = 0;
      for (Member member : end()) {
        if (member.isOver || member.isWoken) {
          group.feed.due.add(member);
        } else {
          group.parked.add(member);
          group.feed.parked++;
        }
      }
    }

    /** Reports that the attempt got no answer from the service, and should be repeated soon. */
    public void failed() {
      group.feed.refused.addAll(end());
    }

    /** Reports a final outcome, and returns the waiters that get it. */
    public List<W> finished() {
      group.successes = Math.min(group.successes + weight, ATTEMPTS_MAX);
      List<W> done = end().stream().map(one -> one.waiter).toList();
      done.forEach(WaitScheduler.this::remove);
      return done;
    }

    private List<Member> end() {
      group.attempts -= weight;
      group.feed.attempts -= weight;
      if (group.size > 0) {
        group.feed.stale.add(group);
      }
      return served.stream().filter(Member::isPresent).toList();
    }
  }

  public WaitScheduler(
      ServiceContract contract,
      int shards,
      ServerLinks links,
      LongSupplier clock,
      Consumer<Attempt> sender) {
    this.contract = contract;
    this.links = links;
    this.clock = clock;
    this.sender = sender;
    this.feeds = Stream.generate(Feed::new).limit(shards).toList();
  }

  /**
   * Adds a waiter, and makes its first attempt.
   *
   * @param request with only the client's fields
   */
  public void add(W waiter, Fact request, int shard, long waitMillis) {
    Group group = groups.computeIfAbsent(request, _ -> new Group(request, feeds.get(shard)));
    Member member = new Member(waiter, group, clock.getAsLong() + waitMillis);
    group.size++;
    members.put(waiter, member);
    byDeadline.add(member);
    sender.accept(new Attempt(List.of(member), true));
  }

  /** Removes a waiter without another attempt. */
  public void remove(W waiter) {
    Member member = members.remove(waiter);
    if (member == null) {
      return;
    }
    Group group = member.group;
    var _ = member.unpark();
    byDeadline.remove(member);
    group.feed.due.remove(member);
    if (--group.size == 0) {
      groups.remove(group.request);
      group.setAlarm(NEVER);
      group.feed.stale.remove(group);
      group.watched.forEach(topic ->
          group.feed.byTopic.computeIfPresent(
              topic, (_, all) -> all.remove(group) && all.isEmpty() ? null : all));
    }
  }

  /** Ends a wait early, as its deadline would. */
  public void expire(W waiter) {
    Member member = members.get(waiter);
    if (member != null && byDeadline.remove(member)) {
      member.isOver = true;
      if (member.unpark()) {
        member.group.feed.due.add(member);
      }
    }
  }

  /** Tries a waiter again out of turn, because the service may have stored its reply. */
  public void wake(W waiter) {
    Member member = members.get(waiter);
    if (member != null) {
      member.isWoken = true;
      if (member.unpark()) {
        member.group.feed.due.add(member);
      }
    }
  }

  /** Whether a waiter has no attempt in flight or due. */
  public boolean isParked(W waiter) {
    Member member = members.get(waiter);
    return member != null && member.group.parked.contains(member);
  }

  /** Makes all groups stale, for a router that no longer hears of changes. */
  public void poll() {
    feeds.forEach(this::poll);
  }

  private void poll(Feed feed) {
    feed.byTopic.values().forEach(all -> all.forEach(Group::change));
  }

  /** Handles a notification from a shard's leader. */
  public void received(int shard, Notification notification) {
    Feed feed = feeds.get(shard);
    long known =
        notification.term() == feed.leader.term() && !feed.leader.isLost() ? feed.issue : -1;
    if (!feed.leader.accept(notification.term(), notification.leader())) {
      return;
    }
    if (notification.now() > 0) {
      feed.clockOffset = notification.now() - clock.getAsLong();
    }
    if (notification.number() <= known) {
      return;
    }
    if (notification.previous() != known) {
      poll(feed);
    }
    feed.issue = notification.number();
    for (TopicEvent event : notification.events()) {
      Set<Group> concerned = feed.byTopic.getOrDefault(event.topic(), Set.of());
      for (Group group : concerned) {
        if (event.alarm() < 0) {
          group.change();
        } else {
          group.futileAt = group.changes;
          group.setAlarm(event.alarm());
        }
      }
    }
  }

  /**
   * Handles the deadlines and alarms that have passed, and then {@linkplain #dispatch dispatches}.
   */
  public void advance() {
    long now = clock.getAsLong();
    while (!byDeadline.isEmpty() && byDeadline.first().deadlineMillis <= now) {
      expire(byDeadline.first().waiter);
    }
    for (Feed feed : feeds) {
      feed.refused.stream().filter(Member::isPresent).forEach(feed.due::add);
      feed.refused.clear();
      while (!feed.alarms.isEmpty() && feed.alarms.first().alarm < now + feed.clockOffset) {
        feed.alarms.first().change();
        feed.alarms.first().setAlarm(NEVER);
      }
    }
    dispatch();
  }

  /** Makes the attempts that are due. Call this after a batch of outcomes and notifications. */
  public void dispatch() {
    for (int shard = 0; shard < feeds.size(); shard++) {
      Feed feed = feeds.get(shard);
      subscribe(shard, feed);
      while (feed.attempts < ATTEMPTS_MAX && !(feed.due.isEmpty() && feed.stale.isEmpty())) {
        if (feed.due.isEmpty()) {
          retry(feed.stale.removeFirst());
        } else {
          sender.accept(new Attempt(List.of(feed.due.removeFirst()), false));
        }
      }
    }
  }

  private void subscribe(int shard, Feed feed) {
    long now = clock.getAsLong();
    feed.neededMillis = feed.parked > 0 ? now + LINGER_MILLIS : feed.neededMillis;
    if (now < feed.neededMillis && now >= feed.renewMillis) {
      feed.renewMillis = now + PERIOD_MILLIS;
      links.send(shard, feed.leader.ask(), new ToServer.Subscribe());
    }
  }

  /** Commands go oldest first, and as many at once as have succeeded in a row. */
  private void retry(Group group) {
    if (group.futileAt == group.changes || group.parked.isEmpty()) {
      group.successes = group.attempts == 0 ? 0 : group.successes;
    } else if (group.attempts < Math.max(1, group.successes)) {
      List<Member> served =
          group.isRead ? List.copyOf(group.parked) : List.of(group.parked.first());
      served.forEach(Member::unpark);
      group.feed.stale.add(group);
      sender.accept(new Attempt(served, false));
    }
  }
}
