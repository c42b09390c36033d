# A ticket shop whose holds lapse. The worker in workers/shop.py calls the payment service.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: shop}
spec:
  program:
    inline: |
      // allow DED-0904: the shop keeps its shows and orders
      program shop(hold_millis: int = 600000, retry_millis: int = 30000);

      request offer(show: int, seats: int in 1..100000, cents: int in 1..1000000) sharded by show -> done, otherwise refused;
      request hold(show: int, seats: int in 1..10) sharded by show -> held, otherwise refused;
      request buy(show: int, order: int, card: string) sharded by show -> done, otherwise refused;
      request outcome(show: int, order: int) sharded by show -> state, paying waits, otherwise unknown;
      request shows() from all shards -> listing;
      // For workers.
      request next_charge(desk: string = "payments") sharded by desk -> task, otherwise idle waits;
      request charged(show: int, order: int, paid: bool, desk: string = "payments") sharded by desk -> done;
      reply done();
      reply refused() status 409;
      reply unknown() status 404;
      reply held(order: int);
      reply paying();
      reply state(state: string);
      reply listing(| show: int, free: int) limit 1000;
      reply task(show: int, order: int, card: string, cents: int);
      reply idle();
      channel charge(desk: string, show: int, order: int, card: string, cents: int) sharded by desk;
      channel settle(show: int, order: int, paid: bool) sharded by show;

      service office survives 1 {
        table stock(show: int, free: int, cents: int) key (show) check free >= 0 sharded by show;
        table holds(show: int, order: int, end: int) key (show, order) fires at end sharded by show;
        table orders(show: int, order: int, seats: int, state: string) key (show, order) sharded by show;
        table tasks(desk: string, due: int, show: int, order: int, card: string, cents: int) key (desk, show, order) sharded by desk;

        stock{show, free: seats, cents} :+ offer{show, seats, cents}, !stock{show}.
        done{}                          :~ offer{show}, !stock{show}.
        listing{| show, free}           :~ shows{}, stock{show, free}.
        listing{}                       :~ shows{}.

        grants(show, order, seats)                :- hold{show, seats}, stock{show, free}, seats <= free, revision(order).
        update stock{show, free: free - seats}    :+ grants(show, _, seats), stock{show, free}.
        orders{show, order, seats, state: "held"} :+ grants(show, order, seats).
        holds{show, order, end: t + hold_millis}  :+ grants(show, order, _), now(t).
        held{order}                               :~ grants(_, order, _).

        // Buying cancels the timer, so the seats cannot lapse while the card is charged.
        buys(show, order, card)   :- buy{show, order, card}, holds{show, order}.
        delete holds{show, order} :+ buys(show, order, _).
        done{}                    :~ buys(_, _, _).
        charge{desk: "payments", show, order, card, cents: seats * price} :~
          buys(show, order, card), orders{show, order, seats}, stock{show, cents: price}.

        becomes(show, order, "paying")         :- buys(show, order, _).
        becomes(show, order, "sold")           :- settle{show, order, paid: true}.
        releases(show, order, "declined")      :- settle{show, order, paid: false}.
        releases(show, order, "lapsed")        :- fired holds{show, order}.
        becomes(show, order, state)            :- releases(show, order, state).
        update orders{show, order, state}      :+ becomes(show, order, state).
        update stock{show, free: free + seats} :+ releases(show, order, _), orders{show, order, seats}, stock{show, free}.
        paying{}                               :~ outcome{show, order}, orders{show, order, state: "paying"}.
        state{state}                           :~ outcome{show, order}, orders{show, order, state}, state != "paying".

        // A task returns to the queue until a worker reports its result.
        tasks{desk, due: t, show, order, card, cents}          :+ charge{desk, show, order, card, cents}, now(t).
        oldest(desk, min((due, show, order)))                  :- next_charge{desk}, tasks{desk, due, show, order}, now(t), due <= t.
        update tasks{desk, show, order, due: t + retry_millis} :+ oldest(desk, (_, show, order)), now(t).
        task{show, order, card, cents}                         :~ oldest(desk, (_, show, order)), tasks{desk, show, order, card, cents}.
        delete tasks{desk, show, order}                        :+ charged{desk, show, order}.
        settle{show, order, paid}                              :~ charged{desk, show, order, paid}, tasks{desk, show, order}.
        done{}                                                 :~ charged{}.
      }

      test a_hold_lapses {
        offer(1, 2, 4000);
        hold(1, 2);
        hold(1, 1);
        wait 600s;
        hold(1, 1);
        pre()  :- held{id: 2}, refused{id: 3}.
        post() :- held{id: 4}, office::orders{state: "lapsed"}.
      }

      test no_seat_is_sold_twice {
        offer(1, 6, 4000);
        clients 3 send 10 of hold(1, 1), buy(1, order, "card"), buy(1, order, "card"), outcome(1, order), next_charge("payments"),
          charged(1, order, true, "payments"), charged(1, order, false, "payments"), shows();
        @1 wait 600s;
        gone(sum(seats; show, order)) :- office::orders{show, order, seats, state}, state != "lapsed", state != "declined".
        never oversold()              :- gone(seats), office::stock{free}, seats + free != 6.
      }
  workload: {transport: Binary}
  goals: {maxPods: 4}
