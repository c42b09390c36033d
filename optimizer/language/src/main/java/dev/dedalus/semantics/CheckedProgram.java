package dev.dedalus.semantics;

import dev.dedalus.function.ArithmeticMode;
import dev.dedalus.syntax.ParsedProgram;
import dev.dedalus.syntax.ScriptEvent;
import dev.dedalus.value.Value;
import dev.dedalus.value.Value.NodeValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * A program without errors, with its parameters bound.
 *
 * @param source what it was checked from
 * @param parameters every parameter's value
 * @param globals channels, requests, replies and one relation per component name, by name
 * @param requests in order
 * @param functions declared functions by name
 * @param components in order
 * @param sharding the {@code sharded by} clauses
 * @param repeating the channels whose messages the program tolerates more than once
 * @param durable whether nodes have after a crash what their components keep; else, where nothing
 *     is logged, they have nothing
 * @param arithmetic the meaning of an overflow in its rules
 * @param service present if this program is the expansion of a replicated component. A program that
 *     was read from a plan has only the expansion.
 */
public record CheckedProgram(
    ParsedProgram source,
    SortedMap<String, Value> parameters,
    SortedMap<String, Relation> globals,
    List<Request> requests,
    SortedMap<String, Function> functions,
    List<Component> components,
    Sharding sharding,
    Set<String> repeating,
    boolean durable,
    ArithmeticMode arithmetic,
    Optional<ReplicatedService> service) {
  public CheckedProgram {
    parameters = java.util.Collections.unmodifiableSortedMap(new java.util.TreeMap<>(parameters));
    globals = java.util.Collections.unmodifiableSortedMap(new java.util.TreeMap<>(globals));
    requests = List.copyOf(requests);
    functions = java.util.Collections.unmodifiableSortedMap(new java.util.TreeMap<>(functions));
    components = List.copyOf(components);
    repeating = java.util.Collections.unmodifiableSet(new TreeSet<>(repeating));
  }

  /** A program whose nodes keep what it says, and whose arithmetic wraps. */
  public CheckedProgram(
      ParsedProgram source,
      SortedMap<String, Value> parameters,
      SortedMap<String, Relation> globals,
      List<Request> requests,
      SortedMap<String, Function> functions,
      List<Component> components) {
    this(
        source,
        parameters,
        globals,
        requests,
        functions,
        components,
        Sharding.of(source),
        RepeatingChannels.of(source, components),
        true,
        ArithmeticMode.WRAPPING,
        Optional.empty());
  }

  /** The same where all is logged: after a crash nodes have what their components keep. */
  public CheckedProgram logged() {
    Copy copy = new Copy();
    copy.durable = true;
    return copy.build();
  }

  /** The same where nothing is logged: after a crash nodes have nothing. */
  public CheckedProgram ephemeral() {
    Copy copy = new Copy();
    copy.durable = false;
    return copy.build();
  }

  /** Returns this program with another meaning of an overflow. */
  public CheckedProgram with(ArithmeticMode mode) {
    Copy copy = new Copy();
    copy.arithmetic = mode;
    return copy.build();
  }

  /**
   * Returns this program with one instance of each component. An expansion then has a quorum of
   * one.
   */
  public CheckedProgram withSingleInstances() {
    Copy copy = new Copy();
    copy.components =
        components.stream()
            .map(one ->
                new Component(
                    one.name(),
                    1,
                    0,
                    one.keeps(),
                    one.ready(),
                    one.recoversFromPeers(),
                    one.merge(),
                    one.relations(),
                    one.rules(),
                    one.facts()))
            .toList();
    return copy.build();
  }

  /** Returns this program as the expansion of a replicated component. */
  public CheckedProgram expanding(ReplicatedService written) {
    Copy copy = new Copy();
    copy.service = Optional.of(written);
    return copy.build();
  }

  /**
   * Returns this program as if further channels were declared {@code may repeat}. Releases 1 to 3
   * broadcast a channel without that declaration, and their plans must remain readable.
   */
  public CheckedProgram assumingRepeats(Set<String> channels) {
    Set<String> all = new TreeSet<>(repeating);
    all.addAll(channels);
    Copy copy = new Copy();
    copy.repeating = all;
    return copy.build();
  }

  /**
   * The component of this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Component component(String name) {
    for (Component component : components) {
      if (component.name().equals(name)) {
        return component;
      }
    }
    throw new IllegalArgumentException("no component " + name);
  }

  /**
   * The channel, request, reply or component of this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Relation global(String name) {
    Relation found = globals.get(name);
    if (found == null) {
      throw new IllegalArgumentException("no relation " + name);
    }
    return found;
  }

  /** The instances that a script names. */
  public List<NodeValue> nodes(ScriptEvent.Members members) {
    return component(members.component()).nodes().stream()
        .filter(node -> members.number().orElse(node.ordinal()) == node.ordinal())
        .toList();
  }

  /**
   * Returns a request by its name.
   *
   * @throws IllegalArgumentException if the program does not declare it
   */
  public Request request(String name) {
    return requests.stream()
        .filter(request -> request.relation().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no request " + name));
  }

  /** Whether a file is included under this prefix: {@code e} where there is {@code e::r}. */
  public boolean includes(String prefix) {
    return hasPrefix(globals, prefix + "::")
        || components.stream().anyMatch(one -> hasPrefix(one.relations(), prefix + "::"));
  }

  private static boolean hasPrefix(SortedMap<String, Relation> relations, String prefix) {
    SortedMap<String, Relation> later = relations.tailMap(prefix);
    return !later.isEmpty() && later.firstKey().startsWith(prefix);
  }

  /** The relation that a name denotes inside a component: its own before the globals. */
  public Optional<Relation> relation(Component component, String name) {
    Relation own = component.relations().get(name);
    return Optional.ofNullable(own != null ? own : globals.get(name));
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    List<Component> components = components();
    Set<String> repeating = repeating();
    boolean durable = durable();
    ArithmeticMode arithmetic = arithmetic();
    Optional<ReplicatedService> service = service();

    CheckedProgram build() {
      return new CheckedProgram(
          source,
          parameters,
          globals,
          requests,
          functions,
          components,
          sharding,
          repeating,
          durable,
          arithmetic,
          service);
    }
  }
}
