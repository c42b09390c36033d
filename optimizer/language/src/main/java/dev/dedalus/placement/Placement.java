package dev.dedalus.placement;

import dev.dedalus.semantics.CheckedProgram;
import dev.dedalus.semantics.CheckedRule;
import dev.dedalus.semantics.Component;
import dev.dedalus.semantics.Relation;
import dev.dedalus.syntax.BodyItem;
import dev.dedalus.syntax.Rule;
import dev.dedalus.syntax.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A program split into parts. Every rule of the program stands in exactly one part, but for EDB
 * rules, which each part that reads them has; every arrival but a periodic timer is read in at most
 * one part of its component.
 *
 * @param program as written
 * @param generated channels, and relations that rules derive, that rewrites added, by name
 * @param parts in order; parts of one component stand together
 * @param gates between parts; a part is at one of them at most
 * @param shards the number of copies of the program; above 1, each component is one part that is
 *     distributed {@link Distribution.ByShard}
 * @param roleComponents the components whose roles are decoupled, so that all their parts restart
 *     together
 */
public record Placement(
    CheckedProgram program,
    SortedMap<String, Relation> generated,
    List<Part> parts,
    List<Gate> gates,
    int shards,
    Set<String> roleComponents) {
  public Placement {
    generated = Collections.unmodifiableSortedMap(new TreeMap<>(generated));
    parts = List.copyOf(parts);
    gates = List.copyOf(gates);
    roleComponents = Collections.unmodifiableSortedSet(new TreeSet<>(roleComponents));
  }

  /** Creates a placement with a single shard and no decoupled roles. */
  public Placement(
      CheckedProgram program,
      SortedMap<String, Relation> generated,
      List<Part> parts,
      List<Gate> gates) {
    this(program, generated, parts, gates, 1, Set.of());
  }

  /** The program as written: one part per component, one partition each. */
  public static Placement asWritten(CheckedProgram program) {
    List<Part> parts = new ArrayList<>();
    for (Component component : program.components()) {
      parts.add(
          new Part(
              component.name(), component.name(), component.rules(), 1, new Distribution.Single()));
    }
    return new Placement(program, new TreeMap<>(), parts, List.of());
  }

  /** The same program and gates with other parts, and what rules of these need. */
  public Placement with(SortedMap<String, Relation> relations, List<Part> others) {
    return new Placement(program, relations, others, gates, shards, roleComponents);
  }

  /** Returns this placement with other gates. */
  public Placement withGates(List<Gate> others) {
    return new Placement(program, generated, parts, others, shards, roleComponents);
  }

  /**
   * Returns this placement with all present and future parts of a component in one restart group.
   */
  public Placement withRolesIn(String component) {
    Set<String> components = new TreeSet<>(roleComponents);
    components.add(component);
    return new Placement(program, generated, parts, gates, shards, components);
  }

  /** Whether a step has decoupled roles of a part's component. */
  public boolean hasRoles(Part part) {
    return roleComponents.contains(part.component());
  }

  /**
   * Returns this placement with several shards, all of them in one partition of each component.
   *
   * @throws IllegalArgumentException if the count is invalid, the program is not sharded, or this
   *     placement is not the unoptimized one
   */
  public Placement withShards(int count) {
    if (count == 1
        || !Shard.isCount(count)
        || !program.sharding().isDeclared()
        || !equals(asWritten(program))) {
      throw new IllegalArgumentException("the placement cannot have " + count + " shards");
    }
    return new Placement(
        program,
        generated,
        parts.stream().map(part -> byShard(part, 1)).toList(),
        gates,
        count,
        roleComponents);
  }

  /**
   * Returns this placement with the shards of a component dealt to a number of partitions.
   *
   * @throws IllegalArgumentException if a partition would have no shard
   */
  public Placement withShardPartitions(String component, int partitions) {
    if (shards == 1 || partitions < 1 || partitions > shards) {
      throw new IllegalArgumentException(
          shards + " shards cannot have " + partitions + " partitions");
    }
    Part dealt = byShard(part(component), partitions);
    return with(
        generated,
        parts.stream().map(part -> part.name().equals(component) ? dealt : part).toList());
  }

  private static Part byShard(Part part, int partitions) {
    return new Part(
        part.name(), part.component(), part.rules(), partitions, new Distribution.ByShard());
  }

  /** Returns the shards that a node hosts. */
  public ShardRange shardsOf(PhysicalNode node) {
    return shards == 1
        ? ShardRange.WHOLE
        : ShardRange.ofPartition(node.partition(), part(node.part()).partitions(), shards);
  }

  /** The same with other parts, whose rules need one more relation. */
  public Placement with(Relation added, List<Part> others) {
    SortedMap<String, Relation> relations = new TreeMap<>(generated);
    relations.put(added.name(), added);
    return with(relations, others);
  }

  /** The gate before or behind which a part is. */
  public Optional<Gate> gateAt(String part) {
    return gates.stream()
        .filter(gate -> gate.from().equals(part) || gate.to().equals(part))
        .findFirst();
  }

  /** The acknowledged gate behind which a part is. */
  public Optional<Gate> acknowledgedGateTo(String part) {
    return gates.stream()
        .filter(gate -> gate.to().equals(part))
        .filter(gate -> gate.delivery() == Gate.Delivery.ACKNOWLEDGED)
        .findFirst();
  }

  /**
   * The gate at which a part is, if copies must drain it: both parts have WALs, and the downstream
   * part takes arrivals of its own.
   */
  public Optional<Gate> drainedGateAt(String part) {
    return gateAt(part)
        .filter(gate ->
            gate.delivery() != Gate.Delivery.ORDERED
                && KeptRelations.hasWal(this, part(gate.from()))
                && KeptRelations.hasWal(this, part(gate.to())));
  }

  /** The joint gate behind which a part is. */
  public Optional<Gate> jointGateTo(String part) {
    return keyedGateTo(part).filter(Gate::isJoint);
  }

  /** Whether the partitions behind a gate take their own arrivals only after a barrier. */
  public boolean hasBarriers(Gate gate) {
    return gate.isJoint()
        ? !gate.pushed().isEmpty()
            || readsElapsed(part(gate.from()))
            || readsElapsed(part(gate.to()))
        : gate.isKeyed();
  }

  private boolean readsElapsed(Part part) {
    return readsClock(part)
        && part.rules().stream()
            .flatMap(rule -> rule.literals().stream())
            .filter(literal -> literal.relation().equals(Relation.CLOCK))
            .anyMatch(literal -> !(literal.arguments().getLast() instanceof Term.Wildcard));
  }

  /** The keyed or joint gate behind which a part is. */
  public Optional<Gate> keyedGateTo(String part) {
    return gates.stream().filter(gate -> gate.to().equals(part) && gate.isKeyed()).findFirst();
  }

  /** The acknowledged or keyed gate behind which a part is. Such a part can be partitioned. */
  public Optional<Gate> partitionableGateTo(String part) {
    return acknowledgedGateTo(part).or(() -> keyedGateTo(part));
  }

  /**
   * The part whose nodes send what rules of a part send on a channel: the part itself, or for a
   * sealed channel the one before its gate.
   */
  public String sender(Part part, String channel) {
    return acknowledgedGateTo(part.name())
        .filter(gate -> gate.sealed().contains(channel))
        .map(Gate::from)
        .orElse(part.name());
  }

  /**
   * The relation that says when a node of this part is ready: that of its component, where the part
   * has the rules that derive it, and does not only carry what another part hands over. Nodes of
   * other parts are ready when they run.
   */
  public Optional<String> readiness(Part part) {
    return program
        .component(part.component())
        .ready()
        .filter(relation ->
            part.rules().stream()
                .anyMatch(rule -> derives(rule, relation) && !isHandedOver(rule, relation)));
  }

  /** Whether a node of this part may start blank after it has lost its disk. */
  public boolean recoversFromPeers(Part part) {
    return program.component(part.component()).recoversFromPeers();
  }

  private static boolean derives(CheckedRule rule, String relation) {
    return rule.rule().head().relation().equals(relation)
        && (rule.rule().kind() == Rule.Kind.NOW || rule.rule().kind() == Rule.Kind.NEXT);
  }

  /** Whether a step has generated a rule so that a part has what another one derives. */
  private boolean isHandedOver(CheckedRule rule, String relation) {
    return rule.generatingStep() > 0
        && (rule.copiesItself()
            || rule.literals().stream()
                .map(BodyItem.Literal::relation)
                .anyMatch(read ->
                    generated.containsKey(read)
                        && read.replace("'back", "").endsWith("::" + relation)));
  }

  /** The nodes of the same logical node at the other end of a gate than a node is. */
  public List<PhysicalNode> across(Gate gate, PhysicalNode node) {
    String other = gate.from().equals(node.part()) ? gate.to() : gate.from();
    return nodes().stream()
        .filter(each -> each.part().equals(other) && each.instance() == node.instance())
        .toList();
  }

  /**
   * The part of this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Part part(String name) {
    return parts.stream()
        .filter(part -> part.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no part " + name));
  }

  /** The parts of a logical component. */
  public List<Part> partsOf(String component) {
    return parts.stream().filter(part -> part.component().equals(component)).toList();
  }

  /** The relation that a name denotes inside a component, generated channels included. */
  public Optional<Relation> relation(String component, String name) {
    return relation(program.component(component), name);
  }

  /** The same. */
  public Optional<Relation> relation(Component component, String name) {
    Relation added = generated.get(name);
    return added != null ? Optional.of(added) : program.relation(component, name);
  }

  /**
   * Whether a part's rules read a {@link Relation.Kind#SIGNAL signal}, which a program can hide.
   */
  public boolean readsSignal(Part part, String name) {
    return part.reads(name)
        && relation(part.component(), name).orElseThrow().kind() == Relation.Kind.SIGNAL;
  }

  /**
   * Whether a part's rules read the clock or a signal, which belong to the steps of one process.
   */
  public boolean observesSteps(Part part) {
    return readsClock(part) || Relation.SIGNALS.stream().anyMatch(name -> readsSignal(part, name));
  }

  /** Whether a part's rules read the built-in relation {@code self::clock}. */
  public boolean readsClock(Part part) {
    return part.reads(Relation.CLOCK)
        && relation(part.component(), Relation.CLOCK).orElseThrow().kind() == Relation.Kind.CLOCK;
  }

  /**
   * Whether {@code self::stopping()} arrives at a process. Like a periodic timer, it arrives in
   * every shard, but only at the first partition of an unsharded part.
   */
  public boolean announcesStop(PhysicalNode node) {
    Part part = part(node.part());
    return (shards() > 1 || node.partition() == 0)
        && part.reads(Relation.STOPPING)
        && relation(part.component(), Relation.STOPPING).orElseThrow().kind()
            == Relation.Kind.TIMER;
  }

  /** The periodic timers that a part's rules read, in the order of their names. */
  public List<String> unkeyedTimers(Part part) {
    return program.component(part.component()).relations().values().stream()
        .filter(relation -> relation.kind() == Relation.Kind.TIMER)
        .map(Relation::name)
        .filter(part::reads)
        .filter(timer -> !part.hasKeyedTimer(timer) && !timer.equals(Relation.STOPPING))
        .toList();
  }

  /** All physical nodes, in order of parts, instances, partitions. */
  public List<PhysicalNode> nodes() {
    List<PhysicalNode> nodes = new ArrayList<>();
    for (Part part : parts) {
      for (int instance = 0;
          instance < program.component(part.component()).instances();
          instance++) {
        for (int partition = 0; partition < part.partitions(); partition++) {
          nodes.add(new PhysicalNode(part.name(), part.component(), instance, partition));
        }
      }
    }
    return nodes;
  }
}
