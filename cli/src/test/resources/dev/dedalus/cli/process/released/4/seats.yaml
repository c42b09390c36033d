apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: seats}
spec:
  program:
    inline: |
      // A replicated service with a table, a view, an event, a command and a read.
      program seats;

      request hold(id: int, show: string, seat: int in 1..99, customer: string) sharded by show -> held, taken;
      request sold(id: int, show: string) sharded by show -> total;
      reply held(id: int, seat: int);
      reply taken(id: int, customer: string);
      reply total(id: int, seats: int);

      component office replicated survives 1 {
        // A hold lasts for a thousand years.
        table holds(show: string, seat: int, customer: string, end: int) key (show, seat) expires at end sharded by show;

        seats(s, count(n)) :- holds(s, n, _, _).
        free(s, n, who)    :- hold(_, _, s, n, who), !holds(s, n, _, _).

        holds(s, n, who, t + 31536000000000) :+ free(s, n, who), now(t).
        held@c(id, n)    :~ hold(c, id, s, n, _), free(s, n, _).
        taken@c(id, who) :~ hold(c, id, s, n, _), holds(s, n, who, _).
        total@c(id, n)   :~ sold(c, id, s), seats(s, n).
        total@c(id, 0)   :~ sold(c, id, s), !seats(s, _).
      }
  durability: {mode: Log}
  goals: {maxPods: 4}
