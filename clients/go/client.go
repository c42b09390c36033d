// Package dedalus is a client for the protocols that Dedalus Operator runs.
//
// Concurrent calls share HTTP batches, and a lone call leaves at once. A call is retried only if it
// cannot take effect twice. Otherwise it fails with [ErrUnknownOutcome].
package dedalus

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	defaultTimeout = 30 * time.Second
	// A wait and its retries end before a service forgets the answer, after 10 minutes.
	maxTimeout = 4 * time.Minute
	maxWait    = 5 * time.Minute

	maxBatchCalls = 512
	maxBatchBytes = 256 << 10
	maxBatches    = 32
	// Calls gather while this many batches are in flight and younger than slowBatch.
	maxYoungBatches = 2
	slowBatch       = 20 * time.Millisecond
)

// Options configure a Client. The zero value is ready to use.
type Options struct {
	// Timeout limits a call with its retries, unless its context ends sooner.
	// The default is 30 seconds, and the maximum 4 minutes.
	Timeout time.Duration
	// TLS has the trusted authorities and the client's certificate for an https URL.
	TLS *tls.Config
	// Token returns the bearer token for each batch. It can be called concurrently.
	Token func() (string, error)
	// Repeatable names requests that are safe to retry with the same session and id.
	// The requests of a service need no entry.
	Repeatable []string
}

// TokenFile reads the token from a file each time, because Kubernetes rotates it. While the file
// is missing, calls are retried.
func TokenFile(path string) func() (string, error) {
	return func() (string, error) {
		token, err := os.ReadFile(path)
		return strings.TrimSpace(string(token)), err
	}
}

// A Client sends requests to one protocol. Share it between goroutines.
type Client struct {
	url     string
	options Options
	queue   chan *call
	life    context.Context
	stop    context.CancelFunc

	mu   sync.Mutex
	idle []*session
}

// New returns a client for a URL such as http://store.shop.svc:8080. It connects with the first call.
func New(address string, options Options) (*Client, error) {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Host == "" || (parsed.Scheme != "http" && parsed.Scheme != "https") {
		return nil, fmt.Errorf("dedalus: expected a URL such as http://HOST:8080, not %q", address)
	}
	if options.TLS != nil && parsed.Scheme != "https" {
		return nil, fmt.Errorf("dedalus: TLS needs an https URL, not %q", address)
	}
	if options.Timeout < 0 || options.Timeout > maxTimeout {
		return nil, fmt.Errorf("dedalus: the timeout must be between 0 and %v, not %v", maxTimeout, options.Timeout)
	}
	if options.Timeout == 0 {
		options.Timeout = defaultTimeout
	}
	options.Repeatable = slices.Clone(options.Repeatable)
	c := &Client{url: strings.TrimRight(address, "/"), options: options, queue: make(chan *call)}
	c.life, c.stop = context.WithCancel(context.Background())
	go c.dispatch()
	return c, nil
}

// Call sends a request and returns its first reply. The fields are a struct, a map or nil.
// Test an error for [ErrUnknownOutcome] first, because it can also wrap the last [Problem].
func (c *Client) Call(ctx context.Context, request string, fields any) (Reply, error) {
	return c.Wait(ctx, request, fields, 0)
}

// Wait is like Call, but lets the service withhold a reply that means "not yet" for up to five
// minutes. The timeout starts after the wait. Each waiting call has its own connection.
func (c *Client) Wait(ctx context.Context, request string, fields any, wait time.Duration) (Reply, error) {
	if wait < 0 || wait > maxWait {
		return Reply{}, fmt.Errorf("dedalus: the wait must be between 0 and %v, not %v", maxWait, wait)
	}
	if err := ctx.Err(); err != nil {
		return Reply{}, err
	}
	line, err := json.Marshal(struct {
		Request string `json:"request"`
		Fields  any    `json:"fields"`
	}{request, fields})
	if err != nil {
		return Reply{}, fmt.Errorf("dedalus: cannot encode the fields of %s: %w", request, err)
	}
	ctx, cancel := context.WithTimeout(ctx, wait+c.options.Timeout)
	defer cancel()
	one := &call{request: request, line: line[:len(line)-1], done: make(chan struct{})}
	one.deadline, _ = ctx.Deadline()
	queue := c.queue
	if wait > 0 && c.life.Err() == nil {
		one.waitEnd, queue = time.Now().Add(wait), nil
		// Cancelling closes the connection, which ends the wait at the router.
		waiting, leave := context.WithCancel(c.life)
		defer func() {
			if one.err != nil {
				leave()
			}
		}()
		go func() {
			defer leave()
			c.send(waiting, []*call{one})
		}()
	}
	return c.await(ctx, one, queue)
}

// await passes a call to the queue, if there is one, and returns its outcome.
func (c *Client) await(ctx context.Context, one *call, queue chan<- *call) (Reply, error) {
	for {
		select {
		case queue <- one:
			queue = nil
		case <-ctx.Done():
			one.abandon(ctx.Err())
		case <-c.life.Done():
			one.abandon(ErrClosed)
		case <-one.done:
			return one.reply, one.err
		}
	}
}

// Close ends all calls and closes the connections.
func (c *Client) Close() error {
	c.stop()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.idle {
		s.transport.CloseIdleConnections()
	}
	c.idle = nil
	return nil
}

func (c *Client) dispatch() {
	all, young := make(chan struct{}, maxBatches), make(chan struct{}, maxYoungBatches)
	var first *call
	for {
		all <- struct{}{}
		young <- struct{}{}
		if first == nil {
			select {
			case first = <-c.queue:
			case <-c.life.Done():
				return
			}
		}
		var batch []*call
		batch, first = c.gather(first)
		go func() {
			aged := time.AfterFunc(slowBatch, func() { <-young })
			c.send(c.life, batch)
			if aged.Stop() {
				<-young
			}
			<-all
		}()
	}
}

// gather returns a batch of the queued calls, and the call that did not fit into it.
func (c *Client) gather(first *call) (batch []*call, rest *call) {
	batch = append(batch, first)
	for size := len(first.line); len(batch) < maxBatchCalls; {
		select {
		case next := <-c.queue:
			if size += len(next.line); size > maxBatchBytes {
				return batch, next
			}
			batch = append(batch, next)
		default:
			return batch, nil
		}
	}
	return batch, nil
}

// send uses the latest idle session, because each new one leaves stored answers behind.
func (c *Client) send(ctx context.Context, batch []*call) {
	c.mu.Lock()
	if len(c.idle) == 0 {
		c.idle = append(c.idle, newSession(c.url, c.options))
	}
	s := c.idle[len(c.idle)-1]
	c.idle = c.idle[:len(c.idle)-1]
	c.mu.Unlock()

	s.complete(ctx, batch)

	c.mu.Lock()
	defer c.mu.Unlock()
	if ctx.Err() == nil {
		c.idle = append(c.idle, s)
	} else {
		s.transport.CloseIdleConnections()
	}
}
