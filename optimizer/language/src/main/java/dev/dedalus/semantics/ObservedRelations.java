package dev.dedalus.semantics;

import java.util.List;

/**
 * What the rules of a test read, each told to the observer as a message:
 *
 * <pre>
 * put(client, id, ..)          what clients have asked, for each request
 * done(client, id, ..)         what clients have been told, for each reply
 * store::rows(node, ..)        what a component's relation holds on a node that runs
 * store(node)                  the instances of a component
 * ordinal(node, i)             their numbers
 * crashed(node)                the nodes that have crashed, and perhaps started again; not where
 *                              the program calls something else so
 * ever::store::rows(node, ..)  the rows that the relation has held after any step
 * client::sent(c, id, n)       when a request was first sent; n counts requests and replies
 * client::answered(c, id, n)   when its first reply was sent
 * node::down(node)             the nodes that are down now
 * </pre>
 */
public final class ObservedRelations {
  /** The nodes that have crashed. */
  public static final String CRASHED = "crashed";

  /** The numbers of nodes. */
  public static final String ORDINAL = "ordinal";

  /** The moment at which each request was first sent. */
  public static final String SENT = "client::sent";

  /** The moment of the first reply to each request. */
  public static final String ANSWERED = "client::answered";

  /** The nodes that are down. */
  public static final String DOWN = "node::down";

  private static final String SEPARATOR = "::";
  private static final String EVER = "ever" + SEPARATOR;

  private ObservedRelations() {}

  /** The name of a component's relation in a test. */
  public static String name(String component, String relation) {
    return component + SEPARATOR + relation;
  }

  /** Returns the name of all rows that a component's relation has ever held. */
  public static String ever(String component, String relation) {
    return EVER + name(component, relation);
  }

  /** Whether a name is one of those that describe the course of a run, not only its end. */
  public static boolean isAboutRun(String name) {
    return List.of(SENT, ANSWERED, DOWN).contains(name)
        || (name.startsWith(EVER) && name.indexOf(SEPARATOR, EVER.length()) > 0);
  }

  /**
   * The relation that rules of a component read for one that a test observes: of a register what it
   * holds.
   */
  public static String read(Relation relation) {
    boolean register = relation.table().flatMap(Relation.Table::register).isPresent();
    return register ? GeneratedNames.top(relation.name()) : relation.name();
  }

  /** Those of a component, in order. */
  public static List<Relation> of(Component component) {
    return component.relations().values().stream()
        .filter(relation ->
            relation.kind() == Relation.Kind.LOCAL || relation.kind() == Relation.Kind.FACT)
        .filter(relation -> GeneratedNames.isWritten(relation.name()))
        .toList();
  }

  /** The component that alone would have a relation of this name, for what to do about it. */
  public static List<String> owners(CheckedProgram program, String relation) {
    return program.components().stream()
        .filter(component -> of(component).stream().anyMatch(own -> own.name().equals(relation)))
        .map(Component::name)
        .toList();
  }
}
