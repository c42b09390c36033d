# One node numbers the writes, and a logged gate sends each to the partition of its key.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: gated}
spec:
  program:
    inline: |
      // allow DED-0904: entries are kept
      program journal;

      request put(id: int, key: string, value: string) -> stored;
      request get(id: int, key: string) -> found, absent;
      reply stored(id: int, n: int);
      reply found(id: int, value: string);
      reply absent(id: int);

      component book keeps counter, entries {
        table counter(n: int) init (0) keep max(n);
        turn(c, id, k, v, index())    :- put(c, id, k, v).
        given(k, n + i + 1, c, id, v) :- turn(c, id, k, v, i), counter(n).
        counter(n)                    :+ given(_, n, _, _, _).

        table entries(key: string, n: int, value: string);
        entries(k, n, v) :+ given(k, n, _, _, v).
        stored@c(id, n)  :~ given(_, n, c, id, _).
        found@c(id, v)   :~ get(c, id, k), entries(k, _, v).
        absent@c(id)     :~ get(c, id, k), !entries(k, _, _).
      }
  # The factor and the share make the partitions worth their pods.
  plan: {costFactors: {book: 20}}
  workload: {transport: Binary, requests: [{name: put, share: 0.1}, {name: get, share: 0.9}]}
  goals: {maxPods: 4}
