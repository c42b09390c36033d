// Driver lets the tests of all clients use this one: driver URL TIMEOUT_SECONDS [CA TOKEN]
//
// ClientDriver.java in cli/ describes the input and the output.
package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	dedalus "dedalus.dev/client"
)

type input struct {
	Command, Request                   string
	Number, Wait, Timeout, TokenMillis int
	Fields                             any
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// native returns the value that a Go program would pass. An empty slice is nil.
func native(value any) any {
	switch value := value.(type) {
	case json.Number:
		return must(value.Int64())
	case []any:
		var items []any
		for _, item := range value {
			items = append(items, native(item))
		}
		return items
	case map[string]any:
		for name, item := range value {
			switch name {
			case "$bytes":
				return must(hex.AppendDecode(nil, []byte(item.(string))))
			case "$text":
				return string(must(hex.DecodeString(item.(string))))
			case "$float":
				return must(strconv.ParseFloat(item.(string), 64))
			case "$set", "$tuple":
				return native(item)
			}
			value[name] = native(item)
		}
	}
	return value
}

func outcome(reply dedalus.Reply, err error) (name string, fields any) {
	problem, isProblem := errors.AsType[*dedalus.Problem](err)
	switch {
	case err == nil:
		return reply.Name, must(reply.Values())
	case errors.Is(err, dedalus.ErrUnknownOutcome):
		return "unknown", nil
	case isProblem:
		return problem.Kind(), nil
	}
	return "not sent", nil
}

func report(number int, name string, fields any, took time.Duration) {
	line := map[string]any{"number": number, "name": name, "fields": fields, "millis": took.Milliseconds()}
	fmt.Printf("%s\n", must(json.Marshal(line)))
}

func connect(timeoutSeconds, tokenMillis int) *dedalus.Client {
	options := dedalus.Options{Timeout: time.Duration(timeoutSeconds) * time.Second}
	if len(os.Args) > 3 {
		options.CAFile, options.Token = os.Args[3], dedalus.TokenFile(os.Args[4])
	} else if tokenMillis > 0 {
		var count atomic.Int64
		options.Token = func() (string, error) {
			if count.Add(1)%3 == 0 {
				time.Sleep(time.Duration(tokenMillis) * time.Millisecond)
			}
			return "token", nil
		}
	}
	return must(dedalus.New(os.Args[1], options))
}

func sockets() (count int) {
	for _, entry := range must(os.ReadDir("/dev/fd")) {
		if info, err := os.Stat("/dev/fd/" + entry.Name()); err == nil && info.Mode()&os.ModeSocket != 0 {
			count++
		}
	}
	return count
}

func main() {
	client := connect(must(strconv.Atoi(os.Args[2])), 0)
	cancels := map[int]context.CancelFunc{}
	var calls sync.WaitGroup
	lines := json.NewDecoder(os.Stdin)
	lines.UseNumber()
	for {
		var in input
		if lines.Decode(&in) != nil {
			break
		}
		switch in.Command {
		case "call":
			ctx, cancel := context.WithCancel(context.Background())
			cancels[in.Number] = cancel
			wait, began := client.Wait, time.Now()
			calls.Go(func() {
				name, fields := outcome(wait(ctx, in.Request, native(in.Fields), time.Duration(in.Wait)*time.Second))
				report(in.Number, name, fields, time.Since(began))
			})
		case "cancel":
			cancels[in.Number]()
		case "reopen":
			client.Close()
			client = connect(in.Timeout, in.TokenMillis)
			report(in.Number, "reopened", nil, 0)
		case "resources":
			report(in.Number, "used", map[string]int{"threads": runtime.NumGoroutine(), "sockets": sockets()}, 0)
		}
	}
	client.Close()
	calls.Wait()
}
