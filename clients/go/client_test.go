package dedalus

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestBatchesKeepTheirLimits(t *testing.T) {
	for lineBytes, want := range map[int]int{1: maxBatchCalls, maxBatchBytes / 3: 3, maxBatchBytes + 1: 1} {
		var d dispatcher
		for line := make([]byte, lineBytes); d.queue.Len() < 600; {
			one := &call{line: line}
			one.queued = d.queue.PushBack(one)
		}
		if batch := d.gatherLocked(); len(batch) != want || d.queue.Len() != 600-want {
			t.Errorf("lines of %d bytes: %d in the batch and %d left, want %d of 600", lineBytes, len(batch), d.queue.Len(), want)
		}
	}
}

func TestConnectionsAreBoundedAndCancelledCallsReleaseThem(t *testing.T) {
	large := map[string]string{"value": strings.Repeat("x", maxBatchBytes)}
	for _, limit := range []struct {
		connections int
		fields      any
		wait        time.Duration
	}{{maxBatches, large, 0}, {maxWaits, nil, maxWait}} {
		server := startServer(t, dribble)
		client := newClient(t, server.URL, Options{Timeout: maxTimeout})
		ctx, cancel := context.WithCancel(t.Context())
		var calls []<-chan error
		for range limit.connections + 5 {
			calls = append(calls, start(ctx, client, limit.fields, limit.wait))
		}
		eventually(t, "all connections", func() bool { return len(server.batches) >= limit.connections })
		awaitState(t, client, "five queued calls", func(d *dispatcher) bool { return d.queue.Len()+d.queuedWaits.Len() == 5 })
		cancel()
		sent := 0
		for _, ended := range calls {
			if err := <-ended; !errors.Is(err, context.Canceled) {
				t.Fatal(err)
			} else if errors.Is(err, ErrUnknownOutcome) {
				sent++
			}
		}
		if sent < limit.connections {
			t.Errorf("%d calls have an unknown outcome, want %d", sent, limit.connections)
		}
		awaitState(t, client, "the end of all batches", func(d *dispatcher) bool {
			return d.batches+d.young+d.waits+d.queue.Len()+d.queuedWaits.Len() == 0
		})
		eventually(t, "closed connections", func() bool { return server.open.Load() == 0 })
	}
}

func TestABatchEndsWithItsLastWantedCall(t *testing.T) {
	proceed := make(chan struct{})
	server := startServer(t, func(w http.ResponseWriter, r *http.Request, calls int) {
		<-proceed
		reply(w, r, 1)
		dribble(w, r, calls)
	})
	client := newClient(t, server.URL, Options{})
	client.dispatcher.young = maxYoungBatches
	ctx, cancel := context.WithCancel(t.Context())
	wanted := start(t.Context(), client, nil, 0)
	awaitState(t, client, "a queued call", func(d *dispatcher) bool { return d.queue.Len() == 1 })
	unwanted := start(ctx, client, nil, 0)
	awaitState(t, client, "a batch of two", func(d *dispatcher) bool {
		if d.queue.Len() == 2 {
			d.young = 0
			d.dispatchLocked()
		}
		return d.batches == 1
	})
	<-server.batches
	cancel()
	<-unwanted
	close(proceed)
	if err := <-wanted; err != nil {
		t.Error(err)
	}
	eventually(t, "the closed connection", func() bool { return server.open.Load() == 0 })
}

func TestCallsShareAConnectionUntilItIsIdle(t *testing.T) {
	t.Parallel()
	server := startServer(t, reply)
	client := newClient(t, server.URL, Options{})
	for range 20 {
		mustCall(t, client)
		awaitState(t, client, "an idle session", func(d *dispatcher) bool { return d.batches == 0 })
	}
	if server.connections.Load() != 1 {
		t.Errorf("%d connections", server.connections.Load())
	}
	eventually(t, "the closed connection", func() bool { return server.open.Load() == 0 })
	mustCall(t, client)
	client.Close()
	eventually(t, "the closed connection", func() bool { return server.open.Load() == 0 })
}

func TestACallEndsByItsDeadlineWhateverTheServerDoes(t *testing.T) {
	repeat := func(text string) responder {
		return func(w http.ResponseWriter, r *http.Request, _ int) {
			for r.Context().Err() == nil {
				fmt.Fprint(w, strings.Repeat(text, 4096))
			}
		}
	}
	for name, respond := range map[string]responder{
		"silence":      func(_ http.ResponseWriter, r *http.Request, _ int) { <-r.Context().Done() },
		"blank lines":  dribble,
		"a flood":      repeat("\n"),
		"endless line": repeat("x"),
		"wrong index":  func(w http.ResponseWriter, _ *http.Request, _ int) { fmt.Fprintln(w, `{"index":7}`) },
	} {
		server := startServer(t, respond)
		client := newClient(t, server.URL, Options{Timeout: 500 * time.Millisecond})
		began := time.Now()
		_, err := client.Call(t.Context(), "put", nil)
		if !errors.Is(err, context.DeadlineExceeded) || time.Since(began) > 5*time.Second {
			t.Errorf("%s: %v after %v", name, err, time.Since(began))
		}
		awaitState(t, client, "the end of the batch after "+name, func(d *dispatcher) bool { return d.batches == 0 })
	}
}

func TestAnEndlessLineFailsTheAttempt(t *testing.T) {
	s := session{}
	one := &call{done: make(chan struct{})}
	if err := s.read(strings.NewReader(strings.Repeat("x", maxLineBytes+1)), []*call{one}); !errors.Is(err, bufio.ErrTooLong) {
		t.Error(err)
	}
}

func TestACallThatEndsWhileTheTokenBlocksIsNeverSent(t *testing.T) {
	server := startServer(t, reply)
	var blocks atomic.Bool
	asked, proceed := make(chan struct{}), make(chan struct{})
	client := newClient(t, server.URL, Options{Token: func() (string, error) {
		if blocks.CompareAndSwap(true, false) {
			close(asked)
			<-proceed
		}
		return "token", nil
	}})
	mustCall(t, client)
	<-server.batches
	blocks.Store(true)
	ctx, cancel := context.WithCancel(t.Context())
	ended := start(ctx, client, nil, 0)
	<-asked
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) || errors.Is(err, ErrUnknownOutcome) {
		t.Error(err)
	}
	mustCall(t, client)
	close(proceed)
	awaitState(t, client, "the end of the batch", func(d *dispatcher) bool { return d.batches == 0 })
	if len(server.batches) != 1 {
		t.Errorf("%d batches were sent, want 1", len(server.batches))
	}
}

func TestAClosedClientSendsNothing(t *testing.T) {
	client, err := New("http://127.0.0.1:0", Options{})
	if err != nil || client.Close() != nil {
		t.Fatal(err)
	}
	for _, wait := range []time.Duration{0, time.Minute} {
		if _, err := client.Wait(context.Background(), "put", nil, wait); !errors.Is(err, ErrClosed) || errors.Is(err, ErrUnknownOutcome) {
			t.Errorf("wait %v: %v", wait, err)
		}
	}
}

func TestRetriesCannotOutlastStoredAnswers(t *testing.T) {
	if _, err := New("http://127.0.0.1:0", Options{Timeout: 5 * time.Minute}); err == nil {
		t.Error("the timeout was accepted")
	}
}
