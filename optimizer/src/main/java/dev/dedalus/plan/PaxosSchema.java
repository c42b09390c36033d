package dev.dedalus.plan;

import java.util.Optional;
import java.util.Set;

/**
 * The durable relations of a state machine on {@code lib/paxos}, recognized by their names.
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
        .filter(paxos -> durable.contains(DurableSchema.name(ACCEPTOR, paxos.acceptorTrimPoint())))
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

  /** The relation with the slot below which an acceptor has deleted its votes. */
  public String acceptorTrimPoint() {
    return prefix + "base";
  }

  /** The relation with the slot below which a replica has deleted its log. */
  public String replicaTrimPoint() {
    return prefix + "trimmed";
  }
}
