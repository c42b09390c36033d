package dev.dedalus.operator.build;

import dev.dedalus.value.Sha256;
import java.util.Locale;

/**
 * Names of a protocol's objects: DNS labels of at most 40 characters, so that pods, whose names
 * have an ordinal too, have labels for names as well. A name that does not fit, or that is not
 * unique once it is one, ends in a piece of a hash of what it stands for.
 *
 * @param move by which nodes take over from others, which have names of their own; may be empty
 * @param keepsPartNames whether the names of StatefulSets shorten the protocol before the part
 */
public record ObjectNames(String protocol, String move, boolean keepsPartNames) {
  private static final int LENGTH_MAX = 40;
  private static final int HASH_BYTES = 3;
  private static final int PLAN_DIGITS = 10;
  private static final int MOVE_DIGITS = 4;
  private static final int PART_LENGTH_MAX = 16;

  /** Of what no move has made. */
  public ObjectNames(String protocol) {
    this(protocol, "", false);
  }

  /** Of a logical node's part: its StatefulSet. */
  public String nodes(String part, int instance) {
    return fitSet(part, instance + (move.isEmpty() ? "" : "-" + moved()));
  }

  private String moved() {
    return move.substring(Math.max(0, move.length() - MOVE_DIGITS));
  }

  /** Of the routers' StatefulSet. */
  public String routerSet() {
    return fitSet("router", move.isEmpty() ? "" : moved());
  }

  /** Of the routers: their disruption budget and policy. */
  public String routers() {
    return fit("router", "");
  }

  /** Of the Service that gives pods their names. */
  public String peers() {
    return fit("peers", "");
  }

  /** Of the Service that clients use. */
  public String clients() {
    return protocol;
  }

  /** Of a component's disruption budget. */
  public String component(String component) {
    return fit(component, "nodes");
  }

  /** Of the disruption budget of one partition of a sharded component. */
  String partition(String component, int partition) {
    return fit(component, "nodes-" + partition);
  }

  /** Of a part's network policy. */
  public String part(String part) {
    return fit(part, "part");
  }

  /** Returns the name of a {@link TransferPolicies policy for state transfers}. */
  String transfer(String kind, String end) {
    return fit(kind, end);
  }

  /** Of the account that pods run under. */
  public String account() {
    return fit("node", "");
  }

  /** Returns the name of the CronJob, and of the Jobs' ServiceAccount, Role and RoleBinding. */
  public String backup() {
    return fit("backup", "");
  }

  /** Returns the name of the Job that restores a backup. */
  public String restore() {
    return fit("restore", "");
  }

  /** Of a plan and its ConfigMap. */
  public String plan(String hash) {
    String name = protocol + "-" + hash.substring(0, PLAN_DIGITS);
    return move.isEmpty() ? name : name + "-" + moved();
  }

  /** {@code warehouse-ev-4a81a0-replica-0}: the start of the protocol, a hash, and the part. */
  private String fitSet(String part, String suffix) {
    String label = label(part);
    String end = suffix.isEmpty() ? "" : "-" + suffix;
    if (!keepsPartNames
        || label.isEmpty()
        || (protocol + "-" + label + end).length() <= LENGTH_MAX) {
      return fit(part, suffix);
    }
    String tail =
        "-"
            + Sha256.hex(protocol + "/" + part, HASH_BYTES)
            + "-"
            + shorten(label, PART_LENGTH_MAX)
            + end;
    return shorten(protocol, LENGTH_MAX - tail.length()) + tail;
  }

  private static String shorten(String text, int lengthMax) {
    return text.substring(0, Math.min(text.length(), lengthMax)).replaceAll("-+$", "");
  }

  private String fit(String name, String suffix) {
    String end = suffix.isEmpty() ? "" : "-" + suffix;
    String whole = protocol + "-" + label(name) + end;
    if (whole.length() <= LENGTH_MAX && name.matches("[a-z][a-z0-9]*(_[a-z0-9]+)*")) {
      return whole;
    }
    String hash = "-" + Sha256.hex(protocol + "/" + name, HASH_BYTES);
    String start = protocol + "-" + label(name);
    return shorten(start, LENGTH_MAX - hash.length() - end.length()) + hash + end;
  }

  private static String label(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
  }
}
