package dev.dedalus.plan;

import dev.dedalus.placement.Gate;
import dev.dedalus.placement.Part;
import dev.dedalus.placement.Placement;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.GeneratedNames;
import dev.dedalus.semantics.Relation;
import dev.dedalus.semantics.Request;
import dev.dedalus.semantics.StronglyConnected;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the delays that a plan adds on the longest path from a request to a reply, along the
 * rules. Each relation counts once, also on a cycle.
 */
public final class RequestPaths {
  private static final int BARRIER_HOPS = 2;

  private final Placement placement;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<List<Integer>> successors = new ArrayList<>();
  private final List<List<Integer>> predecessors = new ArrayList<>();

  private RequestPaths(Placement placement) {
    this.placement = placement;
    for (Part part : placement.parts()) {
      for (CheckedRule rule : part.rules()) {
        int head = number(part, rule.rule().head().relation());
        rule.literals()
            .forEach(literal -> {
              int body = number(part, literal.relation());
              successors.get(body).add(head);
              predecessors.get(head).add(body);
            });
      }
    }
  }

  /**
   * Returns how many more messages a reply may wait for. A generated channel adds one, unless it
   * replaces a channel of the program. A barrier adds a round trip to the upstream node.
   */
  public static int addedHops(Placement placement) {
    if (GeneratedChannels.of(placement).isEmpty()) {
      return 0;
    }
    RequestPaths paths = new RequestPaths(placement);
    return paths.longest(paths.hopsByRelation());
  }

  /**
   * Returns how many more fsyncs a reply may wait for because of gates. Both parts at a logged
   * channel fsync the step that the unsplit node fsyncs once.
   */
  public static int addedFsyncs(Placement placement) {
    if (placement.gates().stream().noneMatch(Gate::isLogged)) {
      return 0;
    }
    RequestPaths paths = new RequestPaths(placement);
    Map<Integer, Integer> added = new HashMap<>();
    placement.gates().stream()
        .flatMap(gate -> gate.logged().stream().filter(gate.pushed()::contains))
        .forEach(channel -> added.put(paths.numbers.getOrDefault(channel, -1), 1));
    return paths.longest(added);
  }

  private int longest(Map<Integer, Integer> added) {
    Set<Integer> requests = new HashSet<>();
    for (Request request : placement.program().requests()) {
      requests.add(numbers.getOrDefault(request.relation(), -1));
    }
    Set<Integer> replies = new HashSet<>();
    for (Relation relation : placement.program().globals().values()) {
      if (relation.kind() == Relation.Kind.REPLY) {
        replies.add(numbers.getOrDefault(relation.name(), -1));
      }
    }
    Set<Integer> onPath = reached(requests, successors);
    onPath.retainAll(reached(replies, predecessors));

    int[] longest = new int[numbers.size()];
    int most = 0;
    for (List<Integer> cycle : StronglyConnected.of(successors)) {
      int before = 0;
      int own = 0;
      for (int member : cycle) {
        boolean counts = onPath.contains(member);
        own += counts ? added.getOrDefault(member, 0) : 0;
        before = counts ? Math.max(before, longest[member]) : before;
      }
      for (int member : cycle) {
        for (int next : successors.get(member)) {
          longest[next] = Math.max(longest[next], before + own);
        }
        most = replies.contains(member) ? Math.max(most, before + own) : most;
      }
    }
    return most;
  }

  private Map<Integer, Integer> hopsByRelation() {
    Map<Integer, Integer> added = new HashMap<>();
    GeneratedChannels.of(placement).stream()
        .filter(channel -> !replacesOne(channel))
        // Requests wait for joint steps only rarely.
        .filter(channel ->
            placement.gates().stream().noneMatch(gate -> gate.isJointLink(channel.name())))
        .forEach(channel -> added.put(numbers.getOrDefault(channel.name(), -1), 1));
    Routes.of(placement).stream()
        .filter(route -> route.waitsForBarrier(placement))
        .map(route -> numbers.getOrDefault(route.relation(), -1))
        .distinct()
        .forEach(relation -> added.merge(relation, BARRIER_HOPS, Integer::sum));
    return added;
  }

  /**
   * Whether a generated channel, such as {@code p2a's1}, replaces a channel of the program, such as
   * {@code p2a}.
   */
  private boolean replacesOne(Relation channel) {
    return placement.program().globals().containsKey(GeneratedNames.shown(channel.name()));
  }

  private static Set<Integer> reached(Set<Integer> from, List<List<Integer>> edges) {
    Set<Integer> reached = new HashSet<>();
    Deque<Integer> open = new ArrayDeque<>();
    from.stream().filter(node -> node >= 0).forEach(open::add);
    while (!open.isEmpty()) {
      int node = open.remove();
      if (reached.add(node)) {
        open.addAll(edges.get(node));
      }
    }
    return reached;
  }

  /**
   * Returns the number of a relation. A relation that is not sent has another number in each part.
   */
  private int number(Part part, String relation) {
    boolean own =
        placement
            .relation(part.component(), relation)
            .filter(known -> known.kind() == Relation.Kind.LOCAL)
            .isPresent();
    String name = own ? part.name() + "." + relation : relation;
    Integer known = numbers.get(name);
    if (known != null) {
      return known;
    }
    numbers.put(name, successors.size());
    successors.add(new ArrayList<>());
    predecessors.add(new ArrayList<>());
    return successors.size() - 1;
  }
}
