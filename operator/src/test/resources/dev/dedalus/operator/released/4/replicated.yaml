apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program:
    inline: |
      // A customer holds a seat for ten minutes, unless the seat is already held.
      program tickets;

      request hold(id: int, seat: string, customer: string) sharded by seat -> held, taken;
      reply held(id: int);
      reply taken(id: int, customer: string);

      component office replicated survives 1 {
        table holds(seat: string, customer: string, end: int) key (seat) expires at end sharded by seat;

        holds(seat, who, t + 600000) :+ hold(_, _, seat, who), !holds(seat, _, _), now(t).
        held@c(id)                   :~ hold(c, id, seat, _), !holds(seat, _, _).
        taken@c(id, who)             :~ hold(c, id, seat, _), holds(seat, who, _).
      }
  goals: {maxPods: 5}
