// Command etcdload sends puts and linearizable gets to an etcd cluster in a closed loop. It prints a line when the
// warm-up ends. A second line has the number of requests, and their median and 99th percentile latency in microseconds.
//
// Arguments: comma-separated endpoints, requests outstanding, connections, seconds of warm-up, seconds of
// measurement, the percentage of gets, and the bytes of a value.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const keys = 10_000

func number(at int) int {
	n, err := strconv.Atoi(os.Args[at])
	if err != nil {
		log.Fatal(err)
	}
	return n
}

func main() {
	endpoints := strings.Split(os.Args[1], ",")
	outstanding, connections, readPercent, valueBytes := number(2), number(3), number(6), number(7)
	from := time.Now().Add(time.Duration(number(4)) * time.Second)
	until := from.Add(time.Duration(number(5)) * time.Second)
	latencies := make([][]time.Duration, outstanding)
	var loops sync.WaitGroup
	for i := range connections {
		client, err := clientv3.New(clientv3.Config{Endpoints: endpoints[i%len(endpoints):][:1], DialTimeout: time.Minute})
		if err != nil {
			log.Fatal(err)
		}
		defer client.Close()
		for loop := i; loop < outstanding; loop += connections {
			loops.Add(1)
			go func() {
				defer loops.Done()
				for n := loop; ; n += outstanding {
					start := time.Now()
					if start.After(until) {
						return
					}
					key := fmt.Sprintf("key-%012d", n%keys)
					var err error
					if rand.IntN(100) < readPercent {
						_, err = client.Get(context.Background(), key)
					} else {
						_, err = client.Put(context.Background(), key, fmt.Sprintf("%0*d", valueBytes, n))
					}
					if err != nil {
						log.Fatal(err)
					}
					if start.After(from) {
						latencies[loop] = append(latencies[loop], time.Since(start))
					}
				}
			}()
		}
	}
	time.Sleep(time.Until(from))
	fmt.Println("counts")
	loops.Wait()
	all := slices.Concat(latencies...)
	if len(all) == 0 {
		log.Fatal("nothing was stored")
	}
	slices.Sort(all)
	fmt.Println(len(all), all[len(all)/2].Microseconds(), all[len(all)*99/100].Microseconds())
}
