package dev.dedalus.frame;

import java.util.Optional;

/**
 * What a frame's body is. Numbers 16 to 31 are for clients of a router, the others for processes.
 */
public enum FrameType {
  /** Opens a connection between processes: who sends, to whom, under which plan. */
  HELLO(1),
  /** Accepts a connection and says what was taken before. */
  WELCOME(2),
  /** Refuses a connection and says why. */
  REFUSE(3),
  /** Messages of one channel. */
  BATCH(4),
  /** Messages up to a number are taken. */
  CONFIRM(5),
  /** Which lives the parts of a group are in. */
  LIVES(6),
  /** How far a node's WAL is durable, or how far its peer remembers it to have been. */
  POSITION(7),
  /** What a part of a group knows about a lost disk. */
  STORAGE(8),
  /** Opens a connection on which a router forwards requests to a router of the next plan. */
  FORWARD_OPEN(9),
  /** A request for the next plan. */
  FORWARD(10),
  /** The outcome of a {@link #FORWARD}. */
  FORWARD_RESULT(11),
  /** A router asks a node for credit under the storage quota. */
  QUOTA_QUERY(12),
  /** A node grants a router credit. */
  QUOTA_GRANT(13),
  /** Opens a connection on which a node that has lost its disk asks a peer for help. */
  REPAIR(14),
  /** A piece of the response to {@link #REPAIR}. */
  REPAIR_DATA(15),
  /** A client opens a session. */
  OPEN(16),
  /** The router accepts a session. */
  OPENED(17),
  /** Requests of a client. */
  REQUESTS(18),
  /** Replies to a client. */
  REPLIES(19),
  /** The router refuses one request, or the connection. */
  REFUSED(20),
  /** A client presents or replaces its token. */
  AUTHENTICATE(21),
  /** From a client, asks for a notice. From a router, tells the client to connect again. */
  RETIRE(22),
  /** A client no longer needs the answers below an id. */
  RELEASE(23),
  /** Opens one hop of a tunnel between processes, or confirms it. */
  RELAY(32),
  /** The sending node is in a long step, and is making progress. */
  WORKING(33),
  /** Whether the responding node has its durable state. */
  DATA_STATE(34),
  /** Asks the initiator to repeat {@link #HELLO} with the identity of its deployment. */
  IDENTIFY(35);

  private static final FrameType[] BY_NUMBER = new FrameType[IDENTIFY.number + 1];

  static {
    for (FrameType type : values()) {
      BY_NUMBER[type.number] = type;
    }
  }

  private final int number;

  FrameType(int number) {
    this.number = number;
  }

  /** The byte on the wire. */
  public int number() {
    return number;
  }

  /** The type of this number. */
  public static Optional<FrameType> of(int number) {
    return number < 0 || number >= BY_NUMBER.length
        ? Optional.empty()
        : Optional.ofNullable(BY_NUMBER[number]);
  }
}
