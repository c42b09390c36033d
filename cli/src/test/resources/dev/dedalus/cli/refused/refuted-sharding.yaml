apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: refuted-sharding}
spec:
  program:
    inline: |
      program bank;
      request transfer(id: int, source: string, target: string, amount: int) sharded by source -> done;
      request withdraw(id: int, account: string) sharded by account -> paid;
      reply done(id: int);
      reply paid(id: int, amount: int);

      component bank {
        table entries(account: string, c: client, id: int, amount: int) until withdraw(_, _, account) sharded by account;
        entries(s, c, id, 0 - n)   :- transfer(c, id, s, _, n).
        entries(t, c, id, n)       :- transfer(c, id, _, t, n).
        done@c(id)                 :~ transfer(c, id, _, _, _).
        total(a, sum(n; c, id, n)) :- withdraw(_, _, a), entries(a, c, id, n).
        paid@c(id, n)              :~ withdraw(c, id, a), total(a, n).
        paid@c(id, 0)              :~ withdraw(c, id, a), !total(a, _).
      }
  goals: {maxPods: 8}
