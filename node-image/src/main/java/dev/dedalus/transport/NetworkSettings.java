package dev.dedalus.transport;

import dev.dedalus.admin.transfer.TransferSecret;
import dev.dedalus.plan.ExternalInputs;
import dev.dedalus.process.MemoryBudget;
import dev.dedalus.transport.deployment.DeploymentId;
import dev.dedalus.transport.tls.PeerTls;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of a process's peer network.
 *
 * @param plan the plan's hash; peers with another hash are refused
 * @param self the physical name of this process
 * @param epoch the epoch of this process at startup
 * @param port the port to listen on, or 0 for any free port
 * @param siblings the other parts of this logical node; channels to them never drop messages
 * @param group the other parts that lose their volatile state together with this part
 * @param unconfirmedBytesMax the limit of unacknowledged bytes per channel
 *     (docs/internals/peer-protocol.md)
 * @param silenceMillisMax how long a peer may acknowledge nothing before the connection is reopened
 * @param tls the credentials for mutual TLS, or empty for plaintext only
 * @param routers the number of the plan's initial routers, which get the replies for a home router
 *     that is down; 0 if this process sends no replies
 * @param deployment peers with another identity are refused; if empty, none are
 * @param secret what every socket between the processes of a local protocol starts with
 * @param inputs peers with other external inputs are refused
 */
public record NetworkSettings(
    String plan,
    String self,
    Epoch epoch,
    int port,
    Set<String> siblings,
    Set<String> group,
    long unconfirmedBytesMax,
    int silenceMillisMax,
    Optional<PeerTls> tls,
    int routers,
    Optional<DeploymentId> deployment,
    Optional<TransferSecret> secret,
    ExternalInputs inputs) {
  /** The default acknowledgement timeout. */
  public static final int SILENCE_MILLIS_MAX = 3_000;

  /** The default limit of unacknowledged bytes per channel. */
  public static final long UNCONFIRMED_BYTES_MAX = 64L * 1024 * 1024;

  /** The limit of unacknowledged bytes for all channels together. */
  static final long UNCONFIRMED_BYTES_MAX_TOTAL = MemoryBudget.PROCESS.outboxBytes();

  /** The number of known peers at which a process refuses connections from new peers. */
  static final int PEERS_MAX = 4_096;

  /** The timeout for the handshake of a connection. */
  static final int GREETING_MILLIS_MAX = 10_000;

  /** The maximum number of incoming connections. */
  static final int CONNECTIONS_MAX = 4_096;

  /** The delay of an acknowledgement that no batch carries, so that it covers more messages. */
  static final int CONFIRM_MILLIS = 20;

  /** The number of unacknowledged bytes at which a receiver acknowledges without delay. */
  static final int CONFIRM_BYTES = 256 * 1024;

  public NetworkSettings {
    siblings = Set.copyOf(siblings);
    group = Set.copyOf(group);
  }

  /** Creates settings with the default limits, no siblings and no restart group. */
  public static NetworkSettings of(String plan, String self, Epoch epoch, int port) {
    return new NetworkSettings(
        plan,
        self,
        epoch,
        port,
        Set.of(),
        Set.of(),
        UNCONFIRMED_BYTES_MAX,
        SILENCE_MILLIS_MAX,
        Optional.empty(),
        0,
        Optional.empty(),
        Optional.empty(),
        ExternalInputs.NONE);
  }

  /** Returns a copy with the given siblings. */
  public NetworkSettings withSiblings(Set<String> names) {
    Copy copy = new Copy();
    copy.siblings = names;
    return copy.build();
  }

  /** Returns a copy with the given restart group. */
  public NetworkSettings withGroup(Set<String> names) {
    Copy copy = new Copy();
    copy.group = names;
    return copy.build();
  }

  /** Returns a copy with another limit of unacknowledged bytes per channel. */
  public NetworkSettings withUnconfirmedBytesMax(long bytes) {
    Copy copy = new Copy();
    copy.unconfirmedBytesMax = bytes;
    return copy.build();
  }

  /** Returns a copy with another acknowledgement timeout. */
  public NetworkSettings withSilenceMillisMax(int millis) {
    Copy copy = new Copy();
    copy.silenceMillisMax = millis;
    return copy.build();
  }

  /** Returns a copy with the given TLS credentials. */
  public NetworkSettings withTls(Optional<PeerTls> credentials) {
    Copy copy = new Copy();
    copy.tls = credentials;
    return copy.build();
  }

  /** Returns a copy with the given number of initial routers. */
  public NetworkSettings withRouters(int count) {
    Copy copy = new Copy();
    copy.routers = count;
    return copy.build();
  }

  /** Returns a copy with the given identity. */
  public NetworkSettings withDeployment(Optional<DeploymentId> identity) {
    Copy copy = new Copy();
    copy.deployment = identity;
    return copy.build();
  }

  /** Returns a copy with the given secret. */
  public NetworkSettings withSecret(Optional<TransferSecret> shared) {
    Copy copy = new Copy();
    copy.secret = shared;
    return copy.build();
  }

  /** Returns a copy with the given external inputs. */
  public NetworkSettings withInputs(ExternalInputs external) {
    Copy copy = new Copy();
    copy.inputs = external;
    return copy.build();
  }

  /** The components that a copy can change. The others come from this record. */
  private final class Copy {
    Set<String> siblings = siblings();
    Set<String> group = group();
    long unconfirmedBytesMax = unconfirmedBytesMax();
    int silenceMillisMax = silenceMillisMax();
    Optional<PeerTls> tls = tls();
    int routers = routers();
    Optional<DeploymentId> deployment = deployment();
    Optional<TransferSecret> secret = secret();
    ExternalInputs inputs = inputs();

    NetworkSettings build() {
      return new NetworkSettings(
          plan,
          self,
          epoch,
          port,
          siblings,
          group,
          unconfirmedBytesMax,
          silenceMillisMax,
          tls,
          routers,
          deployment,
          secret,
          inputs);
    }
  }
}
