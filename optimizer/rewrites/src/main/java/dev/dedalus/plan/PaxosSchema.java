package dev.dedalus.plan;

import java.util.Optional;
import java.util.Set;

/**
 * The durable relations of {@code lib/paxos} that a {@link PaxosResize} needs. Its safety argument
 * covers only these files, so a program with other names is refused.
 *
 * @param prefix the prefix with which the program includes the library's files, such as {@code
 *     paxos::}
 */
public record PaxosSchema(String prefix) {
  public static final String PROPOSER = "proposer";
  public static final String ACCEPTOR = "acceptor";
  public static final String REPLICA = "replica";

  private static final String VOTES = "accepted";

  /** Returns the relations of a program, or empty if it does not use the library. */
  public static Optional<PaxosSchema> of(DurableSchema schema) {
    Set<String> durable = schema.relations().keySet();
    String acceptor = DurableSchema.name(ACCEPTOR, "");
    return durable.stream()
        .filter(name -> name.startsWith(acceptor) && name.endsWith("::" + VOTES))
        .map(name -> name.substring(acceptor.length(), name.length() - VOTES.length()))
        .map(PaxosSchema::new)
        .filter(paxos -> durable.contains(DurableSchema.name(ACCEPTOR, paxos.prefix() + "base")))
        .filter(paxos -> durable.contains(DurableSchema.name(REPLICA, paxos.position())))
        .findFirst();
  }

  /** The relation with the next slot that a replica will execute. */
  public String position() {
    return prefix + "at";
  }

  /** The relation with the decided commands that a replica holds. Its first column is the slot. */
  public String log() {
    return prefix + "log";
  }
}
