# A store in which one message travels between two stations for ever, so a message is pending at every moment.
apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: relay}
spec:
  program:
    inline: |
      // allow DED-0904: entries are kept
      program relay;

      request put(key: string, value: string) sharded by key -> stored;
      request get(key: string) sharded by key -> found, otherwise absent;
      request launch(station: string, next: string) sharded by station -> stored;
      request look(station: string) sharded by station -> seen, otherwise absent;
      reply stored();
      reply found(value: string);
      reply absent();
      reply seen(visits: int, hop: int);
      channel baton(station: string, next: string, hop: int) sharded by station;

      service track survives 1 {
        table entries(key: string, value: string) key (key) sharded by key;
        table stations(station: string, visits: int, hop: int) key (station) sharded by station;

        entries{key, value} :+ put{key, value}.
        stored{}            :~ put{}.
        found{value}        :~ get{key}, entries{key, value}.

        baton{station: next, next: station, hop: 1}       :~ launch{station, next}.
        stored{}                                          :~ launch{}.
        baton{station: next, next: station, hop: hop + 1} :~ baton{station, next, hop}.
        stations{station, visits: 1, hop}                 :+ baton{station, hop}, !stations{station}.
        stations{station, visits: n + 1, hop}             :+ baton{station, hop}, stations{station, visits: n}.
        seen{visits, hop}                                 :~ look{station}, stations{station, visits, hop}.
      }
  goals: {maxPods: 4}
