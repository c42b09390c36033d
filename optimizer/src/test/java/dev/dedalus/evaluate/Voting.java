package dev.dedalus.evaluate;

import dev.dedalus.placement.Placement;
import dev.dedalus.testing.Tested;

/** A small program in which a leader commits a command once all participants have voted. */
public final class Voting {
  private Voting() {}

  public static Placement placement(int participants) {
    return Tested.placement(
        """
        const participants = %d;
        request command(id: int) -> committed;
        reply committed(id: int);
        channel ask(c: client, id: int);
        channel vote(s: node, c: client, id: int);
        component leader {
          ask@p(c, id)           :~ command(c, id), participant(p).
          votes(s, c, id)        :- vote(s, c, id).
          votes(s, c, id)        :+ votes(s, c, id), !decided(c, id).
          tally(c, id, count(s)) :- votes(s, c, id).
          decided(c, id)         :- tally(c, id, n), n >= participants.
          committed@c(id)        :~ decided(c, id).
        }
        component participant[participants] {
          vote@l(me, c, id)      :~ ask(c, id), leader(l), self(me).
        }
        """
            .formatted(participants));
  }
}
