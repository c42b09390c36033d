package dev.dedalus.courier;

import dev.dedalus.semantics.contract.ToRouter.Letter;
import dev.dedalus.semantics.contract.ToRouter.Receipt;
import dev.dedalus.semantics.contract.ToServer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Decides when messages and timers have room to run. The revision of the library selects one. */
sealed interface Scheduler permits FlowControl, Revision5Scheduler {
  /**
   * The first letters of a mail, which may be delivered now.
   *
   * @param letters their number
   * @param message creates their delivery for an id
   * @param ended must get the receipt
   */
  record Admission(int letters, LongFunction<ToServer> message, Consumer<Receipt> ended) {}

  /** Returns the next request for the status of a shard. */
  ToServer poll(ShardLink link, boolean isPreferred);

  /** Handles a new status of a shard. */
  void reported(ShardLink link);

  /** Handles the news that a round has ended, or that a timer is due earlier than reported. */
  void timerDue(ShardLink link);

  /** Sends what is due. */
  void advance();

  /** Whether it is worth collecting mail for a shard. */
  boolean mayDeliverTo(ShardLink target);

  /** Returns the letters that have room, or empty if the first has none. */
  Optional<Admission> admit(ShardLink source, ShardLink target, List<Letter> letters);

  /** Whether requests that can send messages must wait, whatever their shard. */
  boolean refusesSenders();
}
