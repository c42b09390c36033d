apiVersion: dedalus.dev/v1alpha1
kind: DedalusProtocol
metadata: {name: depot}
spec:
  program:
    inline: |
      // A service with a message that needs much memory, and a timer that can fail.
      // allow DED-0904: sites are kept
      // allow DED-0911: the pairs are meant to need much memory
      program depot;

      request stock(site: int, numbers: set<int>) sharded by site -> done;
      request order(site: int, supplier: int) sharded by site -> done;
      request remind(site: int) sharded by site -> done;
      request open(site: int) sharded by site -> done;
      request sum_up() from all shards -> total;
      reply done();
      reply total(sum pairs: int, sum rings: int);
      channel combine(site: int) sharded by site;

      service yard {
        table items(site: int, item: int) sharded by site;
        table pairs(site: int, first: int, second: int) sharded by site;
        table alarms(site: int, due: int) key (site) fires at due sharded by site;
        table gates(site: int) key (site) sharded by site;
        table bells(site: int) key (site) sharded by site;

        items{site, item}          :+ stock{site, numbers}, item in numbers.
        done{}                     :~ stock{}.
        combine{site: supplier}    :~ order{supplier}.
        done{}                     :~ order{}.
        pairs{site, first, second} :+ combine{site}, items{site, item: first}, items{site, item: second}.

        alarms{site, due: t}                      :+ remind{site}, now(t).
        done{}                                    :~ remind{}.
        bells{site}                               :+ fired alarms{site}.
        reject("invalid", "the site is not open") :~ fired alarms{site}, !gates{site}.
        gates{site}                               :+ open{site}.
        done{}                                    :~ open{}.

        paired(count(site, first, second)) :- pairs{site, first, second}.
        rung(count(site))                  :- bells{site}.
        total{pairs: p, rings: r}          :~ sum_up{}, paired(p else 0), rung(r else 0).
      }
  durability: {mode: Log}
  workload: {clients: 16}
  goals: {maxPods: 4}
