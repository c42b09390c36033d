// Load sends puts to the library's store in a closed loop, and prints their rate: load URL CALLERS DURATION
//
// Any failed call ends it with an error.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	dedalus "dedalus.dev/client"
)

const keys = 10_000

type put struct {
	Bucket string `json:"bucket"`
	Key    string `json:"key"`
	Value  string `json:"value"`
	TTL    int64  `json:"ttl"`
}

func main() {
	client, badURL := dedalus.New(os.Args[1], dedalus.Options{})
	callers, badCallers := strconv.Atoi(os.Args[2])
	duration, badDuration := time.ParseDuration(os.Args[3])
	if err := errors.Join(badURL, badCallers, badDuration); err != nil {
		log.Fatal(err)
	}
	var stored atomic.Int64
	for caller := range callers {
		go func(n int) {
			for ; ; n += callers {
				fields := put{Bucket: "b", Key: fmt.Sprintf("key-%012d", n%keys), Value: fmt.Sprintf("%016d", n)}
				if _, err := client.Call(context.Background(), "put", fields); err != nil {
					log.Fatal(err)
				}
				stored.Add(1)
			}
		}(caller)
	}
	time.Sleep(duration)
	fmt.Println(float64(stored.Load()) / duration.Seconds())
}
