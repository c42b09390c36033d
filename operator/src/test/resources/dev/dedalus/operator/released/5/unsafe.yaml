apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: store}
spec:
  program:
    inline: |
      // allow DED-0904: a fixed number of keys
      // Every start raises the age of all keys in one step.
      program ages;
      request add(id: int, k: int) -> added;
      request look(id: int, k: int) -> aged;
      reply added(id: int);
      reply aged(id: int, n: int);

      component keeper keeps age {
        table age(k: int, n: int) key (k) keep max(n) init (1, 0), (2, 0), (3, 0), (4, 0);
        age(k, 0)     :- add(_, _, k).
        seen(k)       :+ age(k, _).
        age(k, n + 1) :+ age(k, n), !seen(k).
        added@c(id)   :~ add(c, id, _).
        aged@c(id, n) :~ look(c, id, k), age(k, n).
      }
  goals: {maxPods: 4}
