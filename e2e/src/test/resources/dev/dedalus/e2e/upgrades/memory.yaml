# One node whose state is only in its memory.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: memory}
spec:
  program:
    inline: |
      // allow DED-0904: entries are kept
      program memory;

      request put(id: int, key: string, value: string) -> stored;
      request get(id: int, key: string) -> found, absent;
      reply stored(id: int);
      reply found(id: int, value: string);
      reply absent(id: int);

      component server {
        table entries(key: string, value: string);
        entries(k, v)  :- put(_, _, k, v).
        stored@c(id)   :~ put(c, id, _, _).
        found@c(id, v) :~ get(c, id, k), entries(k, v).
        absent@c(id)   :~ get(c, id, k), !entries(k, _).
      }
  goals: {maxPods: 2}
  durability: {mode: Ephemeral}
