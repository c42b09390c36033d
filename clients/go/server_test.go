package dedalus

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// patience is how long a test waits for something that takes milliseconds.
const patience = time.Minute

// A server misbehaves as no router can be made to. The tests against routers are in cli/.
type server struct {
	*httptest.Server
	// These get the body of each batch and each release.
	batches, releases chan string
	connections, open atomic.Int64
}

type responder func(w http.ResponseWriter, r *http.Request, calls int)

func reply(w http.ResponseWriter, _ *http.Request, calls int) {
	for i := range calls {
		fmt.Fprintf(w, `{"index":%d,"status":200,"reply":"done","fields":{}}`+"\n", i)
	}
}

// dribble keeps a response alive with blank lines.
func dribble(w http.ResponseWriter, r *http.Request, _ int) {
	for {
		fmt.Fprintln(w)
		w.(http.Flusher).Flush()
		select {
		case <-time.After(time.Second):
		case <-r.Context().Done():
			return
		}
	}
}

func newServer(t *testing.T, respond responder) *server {
	s := &server{batches: make(chan string, 4096), releases: make(chan string, 4096)}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/sessions" {
			fmt.Fprintf(w, `{"session":"8%s","deduplicated":["put"]}`, strings.Repeat("0", 31))
			return
		}
		body, _ := io.ReadAll(r.Body)
		if r.URL.Path == "/v1/release" {
			s.releases <- string(body)
			return
		}
		s.batches <- string(body)
		respond(w, r, bytes.Count(body, []byte("\n")))
	}))
	s.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		switch state {
		case http.StateNew:
			s.connections.Add(1)
			s.open.Add(1)
		case http.StateClosed:
			s.open.Add(-1)
		}
	}
	t.Cleanup(s.Close)
	return s
}

func startServer(t *testing.T, respond responder) *server {
	s := newServer(t, respond)
	s.Start()
	return s
}

func newClient(t *testing.T, url string, options Options) *Client {
	t.Helper()
	client, err := New(url, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	return client
}

func mustCall(t *testing.T, client *Client) {
	t.Helper()
	if _, err := client.Call(t.Context(), "put", nil); err != nil {
		t.Fatal(err)
	}
}

func start(ctx context.Context, client *Client, fields any, wait time.Duration) <-chan error {
	ended := make(chan error, 1)
	go func() {
		_, err := client.Wait(ctx, "put", fields, wait)
		ended <- err
	}()
	return ended
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("timed out waiting for " + what)
		}
	}
}

// awaitState waits for a condition on the dispatcher.
func awaitState(t *testing.T, client *Client, what string, holds func(*dispatcher) bool) {
	t.Helper()
	eventually(t, what, func() bool {
		client.dispatcher.mu.Lock()
		defer client.dispatcher.mu.Unlock()
		return holds(client.dispatcher)
	})
}
