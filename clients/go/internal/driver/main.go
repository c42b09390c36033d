// Driver lets the tests of all clients use this one: driver URL TIMEOUT_SECONDS [CA TOKEN]
//
// Each line of the input is a call, and runs concurrently. Its outcome is a line of the output.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	dedalus "dedalus.dev/client"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func outcome(reply dedalus.Reply, err error) string {
	var problem *dedalus.Problem
	switch {
	case err == nil:
		var fields struct{ N int64 }
		err = reply.Decode(&fields)
		return fmt.Sprint(reply.Name, " ", must(fields.N, err))
	case errors.Is(err, dedalus.ErrUnknownOutcome):
		return "unknown"
	case errors.As(err, &problem):
		return problem.Kind()
	}
	return "not sent"
}

func main() {
	options := dedalus.Options{Timeout: must(time.ParseDuration(os.Args[2] + "s"))}
	if len(os.Args) > 3 {
		options.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		options.TLS.RootCAs.AppendCertsFromPEM(must(os.ReadFile(os.Args[3])))
		options.Token = dedalus.TokenFile(os.Args[4])
	}
	client := must(dedalus.New(os.Args[1], options))
	defer client.Close()
	for in := json.NewDecoder(os.Stdin); ; {
		var call struct {
			Number, Wait int
			Request      string
			Fields       json.RawMessage
		}
		if in.Decode(&call) != nil {
			return
		}
		go func() {
			wait := time.Duration(call.Wait) * time.Second
			fmt.Println(call.Number, outcome(client.Wait(context.Background(), call.Request, call.Fields, wait)))
		}()
	}
}
