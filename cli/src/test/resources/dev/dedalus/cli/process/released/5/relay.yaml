apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: relay}
spec:
  program:
    inline: |
      // A service with messages, a timer, a waiting read and a read from all shards.
      // allow DED-0904: stations are kept
      program relay;

      request start(station: int, hops: int = 200) sharded by station -> done;
      request open(station: int, delay: int) sharded by station -> done;
      request opened(station: int) sharded by station -> done, closed waits;
      request sum_up() from all shards -> total;
      reply done();
      reply closed();
      reply total(sum visits: int);
      channel hop(station: int, left: int) sharded by station;

      service line {
        table stations(station: int, visits: int) key (station) sharded by station;
        table alarms(station: int, due: int) key (station) fires at due sharded by station;
        table gates(station: int) key (station) sharded by station;

        hop{station, left: hops}                     :~ start{station, hops}.
        done{}                                       :~ start{}.
        hop{station: (s + 1) % 8, left: n - 1}       :~ hop{station: s, left: n}, n > 1.
        stations{station, visits: 1}                 :+ hop{station}, !stations{station}.
        update stations{station, visits: n + 1}      :+ hop{station}, stations{station, visits: n}.
        reject("invalid", "the station is not open") :~ hop{station}, station > 7, !gates{station}.

        alarms{station, due: t + delay} :+ open{station, delay}, now(t).
        done{}                          :~ open{}.
        gates{station}                  :+ fired alarms{station}.
        done{}                          :~ opened{station}, gates{station}.
        closed{}                        :~ opened{station}, !gates{station}.

        visited(sum(n; s))   :- stations{station: s, visits: n}.
        total{visits: n}     :~ sum_up{}, visited(n else 0).
      }
  durability: {mode: Log}
  workload: {clients: 16}
  goals: {maxPods: 4}
