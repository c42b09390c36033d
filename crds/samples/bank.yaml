# A bank that is sharded by account. A payment debits the payer at once, and a message credits the payee.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: bank}
spec:
  program:
    inline: |
      // allow DED-0904: accounts never close
      program bank;

      request open(account: int, owner: string, note: string = "") sharded by account -> opened, otherwise exists;
      request pay(account: int, payee: int, cents: int in 1..1000000000) sharded by account -> accepted, otherwise unknown;
      request balance(account: int) sharded by account -> has, otherwise unknown;
      request changed(account: int, seen: int) sharded by account -> has, unchanged waits, otherwise unknown;
      request totals() from all shards -> figures;
      reply opened() status 201;
      reply exists() status 409;
      reply unknown() status 404;
      reply accepted();
      reply unchanged();
      reply has(cents: int);
      reply figures(sum accounts: int);
      channel credit(account: int, payer: int, cents: int) sharded by account;

      service ledger survives 1 {
        table accounts(account: int, owner: string, note: string, cents: int) key (account) check cents >= 0 sharded by account;
        table gifts(account: int, due: int) key (account) fires at due sharded by account;

        // A new account gets 100 cents after a second.
        accounts{account, owner, note, cents: 0} :+ open{account, owner, note}, !accounts{account}.
        gifts{account, due: t + 1000}            :+ open{account}, !accounts{account}, now(t).
        opened{}                                 :~ open{account}, !accounts{account}.
        update accounts{account, cents: m + 100} :+ fired gifts{account}, accounts{account, cents: m}.

        update accounts{account, cents: m - cents}    :+ pay{account, cents}, accounts{account, cents: m}.
        credit{account: payee, payer: account, cents} :~ pay{account, payee, cents}, accounts{account}.
        accepted{}                                    :~ pay{account}, accounts{account}.
        update accounts{account, cents: m + cents}    :+ credit{account, cents}, accounts{account, cents: m}.
        // A payment to an unknown account is refunded.
        credit{account: payer, payer: account, cents} :~ credit{account, payer, cents}, !accounts{account}.

        has{cents}           :~ balance{account}, accounts{account, cents}.
        has{cents}           :~ changed{account, seen}, accounts{account, cents}, cents != seen.
        unchanged{}          :~ changed{account, seen}, accounts{account, cents: seen}.
        all(count(account))  :- accounts{account}.
        figures{accounts: n} :~ totals{}, all(n else 0).
      }

      test money_is_neither_made_nor_lost {
        open{account: 1, owner: "a"};
        open{account: 2, owner: "b"};
        open{account: 3, owner: "c"};
        wait 1s;
        clients 3 send 8 of pay(1, 2, 7), pay(1, 3, 1), pay(2, 1, 30), pay(2, 3, 2), pay(3, 1, 5), pay(3, 9, 11), balance(1),
          changed(1, cents), totals();
        money(sum(cents; account)) :- ledger::accounts{account, cents}.
        never inflated()           :- money(cents), cents > 300.
        eventually settled()       :- money(300).
      }
  workload: {transport: Binary}
  goals: {maxPods: 4}
