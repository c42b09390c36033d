# A double-entry ledger with pending transfers and balance limits, modelled on the API of TigerBeetle.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: ledger}
spec:
  program:
    inline: |
      // A transfer touches two accounts, so the ledger is sharded by book, such as a currency.
      // allow DED-0904: a ledger keeps its history
      program ledger;

      const top = 9223372036854775807;

      // With the limit 1, an account's debits must not exceed its credits. With 2, it is the other way round.
      request open(book: int, account: int, limit: int = 0 in 0..2) sharded by book -> ok, refused;
      // A pending transfer holds the amount until it is resolved, or for `millis` if that is not 0.
      request transfer(book: int, tid: int, debit: int, credit: int, amount: int in 0..top, pending: bool = false,
        millis: int = 0 in 0..4000000000) sharded by book -> ok, refused;
      // Posts or voids a pending transfer. The amount `top` posts all of it.
      request resolve(book: int, tid: int, pending_id: int, post: bool, amount: int = top in 0..top) sharded by book -> ok, refused;
      request lookup(book: int, account: int) sharded by book -> balances, refused;
      request history(book: int, account: int, n: int = 10 in 1..100) sharded by book -> entries;
      reply ok();
      reply refused(code: string);
      reply balances(debits_pending: int, debits_posted: int, credits_pending: int, credits_posted: int);
      reply entries(| rank: int, tid: int, amount: int);

      service db survives 1 {
        table accounts(book: int, account: int, limit: int, debits: int = 0, credits: int = 0) key (book, account) sharded by book;
        table transfers(book: int, tid: int, debit: int, credit: int, amount: int, kind: string, at: int) key (book, tid) sharded by book;
        table holds(book: int, tid: int, debit: int, credit: int, amount: int, end: int) key (book, tid) expires at end sharded by book;
        table resolved(book: int, tid: int, posted: bool) key (book, tid) sharded by book;

        // The pending balances are views, so they fall when a hold expires.
        outgoing(book, debit, sum(amount; tid))  :- holds{book, tid, debit, amount}.
        incoming(book, credit, sum(amount; tid)) :- holds{book, tid, credit, amount}.

        balances(out, debits, inbound, credits) :~ lookup{book, account}, accounts{book, account, debits, credits},
          outgoing(book, account, out else 0), incoming(book, account, inbound else 0).

        // Each side of a transfer: its limit, the amount that it has used, and its opposite balance.
        payer(limit, debits + held, credits) :- transfer{book, debit: account}, accounts{book, account, limit, debits, credits},
          outgoing(book, account, held else 0).
        payee(limit, credits + held, debits) :- transfer{book, credit: account}, accounts{book, account, limit, debits, credits},
          incoming(book, account, held else 0).

        // The error with the lowest number wins.
        error(1, "exists")                          :- open{book, account}, accounts{book, account}.
        error(1, "account_not_found")               :- lookup{book, account}, !accounts{book, account}.
        error(1, "exists")                          :- transfer{book, tid}, transfers{book, tid}.
        error(2, "accounts_must_be_different")      :- transfer{debit, credit: debit}.
        error(3, "timeout_reserved_for_pending_transfer") :- transfer{pending: false, millis}, millis > 0.
        error(4, "debit_account_not_found")         :- transfer{book, debit}, !accounts{book, account: debit}.
        error(5, "credit_account_not_found")        :- transfer{book, credit}, !accounts{book, account: credit}.
        error(6, "overflows_debits")                :- transfer{amount}, payer(_, used, _), amount > top - used.
        error(7, "overflows_credits")               :- transfer{amount}, payee(_, used, _), amount > top - used.
        error(8, "exceeds_credits")                 :- transfer{amount}, payer(1, used, credits), amount > credits - used.
        error(9, "exceeds_debits")                  :- transfer{amount}, payee(2, used, debits), amount > debits - used.
        error(1, "exists")                          :- resolve{book, tid}, transfers{book, tid}.
        error(2, "pending_transfer_not_found")      :- resolve{book, pending_id: tid}, !transfers{book, tid}.
        error(3, "pending_transfer_not_pending")    :- resolve{book, pending_id: tid}, transfers{book, tid, kind}, kind != "pending".
        error(4, "exceeds_pending_transfer_amount") :- resolve{book, pending_id: tid, post: true, amount},
          transfers{book, tid, amount: held}, amount > held, amount < top.
        error(5, "pending_transfer_already_posted") :- resolve{book, pending_id: tid}, resolved{book, tid, posted: true}.
        error(6, "pending_transfer_already_voided") :- resolve{book, pending_id: tid}, resolved{book, tid, posted: false}.
        error(7, "pending_transfer_expired")        :- resolve{book, pending_id: tid}, !holds{book, tid}.
        first(min((n, code))) :- error(n, code).
        refused{code}         :~ first((_, code)).
        fails()               :- first(_).
        ok{}                  :~ open{}, !fails().
        ok{}                  :~ transfer{}, !fails().
        ok{}                  :~ resolve{}, !fails().

        accounts{book, account, limit} :+ open{book, account, limit}, !fails().

        books(book, tid, debit, credit, amount, "single")  :- transfer{book, tid, debit, credit, amount, pending: false}, !fails().
        books(book, tid, debit, credit, amount, "pending") :- transfer{book, tid, debit, credit, amount, pending: true}, !fails().
        books(book, tid, debit, credit, min(n, amount), "post") :- resolve{book, tid, pending_id, post: true, amount: n},
          holds{book, tid: pending_id, debit, credit, amount}, !fails().
        books(book, tid, debit, credit, amount, "void")    :- resolve{book, tid, pending_id, post: false},
          holds{book, tid: pending_id, debit, credit, amount}, !fails().
        transfers{book, tid, debit, credit, amount, kind, at} :+ books(book, tid, debit, credit, amount, kind), revision(at).

        moves(book, debit, credit, amount) :- books(book, _, debit, credit, amount, kind), kind in {"single", "post"}.
        update accounts{book, account, debits: debits + n}   :+ moves(book, account, _, n), accounts{book, account, debits}.
        update accounts{book, account, credits: credits + n} :+ moves(book, _, account, n), accounts{book, account, credits}.

        deadline(t + millis)                         :- transfer{millis}, millis > 0, now(t).
        holds{book, tid, debit, credit, amount, end} :+ books(book, tid, debit, credit, amount, "pending"), deadline(end else top).
        delete holds{book, tid}                      :+ resolve{book, pending_id: tid}, !fails().
        resolved{book, tid, posted: post}            :+ resolve{book, pending_id: tid, post}, !fails().

        // The latest n transfers in each direction come from an index, and are then merged.
        sent(n, -at, tid, amount, index(; n))     :- history{book, account, n}, transfers{book, tid, debit: account, amount, at}.
        received(n, -at, tid, amount, index(; n)) :- history{book, account, n}, transfers{book, tid, credit: account, amount, at}.
        recent(age, tid, amount)          :- sent(n, age, tid, amount, i), i < n.
        recent(age, tid, amount)          :- received(n, age, tid, amount, i), i < n.
        latest(age, tid, amount, index()) :- recent(age, tid, amount).
        entries{| rank, tid, amount}      :~ history{n}, latest(_, tid, amount, rank), rank < n.
        entries{}                         :~ history{}.
      }

      test an_expired_hold_frees_the_funds {
        open{book: 7, account: 1};
        open{book: 7, account: 2, limit: 1};
        transfer{book: 7, tid: 1, debit: 1, credit: 2, amount: 100};
        transfer{book: 7, tid: 2, debit: 2, credit: 1, amount: 100, pending: true, millis: 1000};
        transfer{book: 7, tid: 3, debit: 2, credit: 1, amount: 1};
        wait 1s;
        transfer{book: 7, tid: 4, debit: 2, credit: 1, amount: 1};
        resolve{book: 7, tid: 5, pending_id: 2, post: true};
        history{book: 7, account: 2, n: 2};
        pre()  :- ok{id: 4}.
        post() :- refused{id: 5, code: "exceeds_credits"}, ok{id: 6}, refused{id: 7, code: "pending_transfer_expired"},
          entries{rows: {(0, 4, 1), (1, 2, 100)}}.
      }

      test the_books_balance {
        open{book: 7, account: 1};
        open{book: 7, account: 2, limit: 1};
        clients 2 send 6 of transfer{book: 7, debit: 1, credit: 2, amount: 5}, transfer{book: 7, debit: 2, credit: 1, amount: 7},
          transfer{book: 7, tid: 0, debit: 2, credit: 1, amount: 4, pending: true}, resolve{book: 7, pending_id: 0, post: true};
        totals(sum(debits; book, account), sum(credits; book, account)) :- db::accounts{book, account, debits, credits}.
        never unbalanced() :- totals(debits, credits), debits != credits.
        never overdrawn()  :- db::accounts{limit: 1, debits, credits}, debits > credits.
      }
  workload: {transport: Binary}
  goals: {maxPods: 4}
