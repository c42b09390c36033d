package dedalus

import (
	"context"
	"errors"
	"testing"
	"time"
)

func TestBatchesKeepTheirLimits(t *testing.T) {
	for lineBytes, want := range map[int]int{1: maxBatchCalls, maxBatchBytes / 3: 3, maxBatchBytes + 1: 1} {
		client := &Client{queue: make(chan *call, 600)}
		one := &call{line: make([]byte, lineBytes)}
		for len(client.queue) < 600 {
			client.queue <- one
		}
		batch, rest := client.gather(<-client.queue)
		if rest != nil {
			client.queue <- rest
		}
		if len(batch) != want || len(client.queue) != 600-want {
			t.Errorf("lines of %d bytes: %d in the batch and %d left, want %d of 600", lineBytes, len(batch), len(client.queue), want)
		}
	}
}

func TestACancelledCallIsUnknownOnlyIfItHasBegun(t *testing.T) {
	for _, begun := range []bool{false, true} {
		one := &call{done: make(chan struct{})}
		if begun {
			one.begin()
		}
		one.abandon(context.Canceled)
		if one.begin() || !errors.Is(one.err, context.Canceled) || errors.Is(one.err, ErrUnknownOutcome) != begun {
			t.Errorf("begun %v: %v", begun, one.err)
		}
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
