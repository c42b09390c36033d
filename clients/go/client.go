// Package dedalus is a client for the protocols that Dedalus Operator runs.
//
// Concurrent calls share HTTP batches, and a lone call leaves at once. A call is retried only if it
// cannot take effect twice. Otherwise it fails with [ErrUnknownOutcome].
package dedalus

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"
)

const (
	defaultTimeout = 30 * time.Second
	// A wait and its retries end before a service forgets the answer, after 10 minutes.
	maxTimeout = 4 * time.Minute
	maxWait    = 5 * time.Minute
)

// Options configure a Client. The zero value is ready to use.
type Options struct {
	// Timeout limits a call with its retries, unless its context ends sooner.
	// The default is 30 seconds, and the maximum 4 minutes.
	Timeout time.Duration
	// TLS has the trusted CAs and the client's certificate for an https URL. New copies it.
	TLS *tls.Config
	// CAFile names a PEM file with the trusted CAs, which replace TLS.RootCAs. The client reads
	// it for each connection, because CAs are rotated.
	CAFile string
	// Proxy is like [http.Transport.Proxy]. By default, the client ignores HTTP_PROXY and
	// connects directly, because a proxy could read its token.
	Proxy func(*http.Request) (*url.URL, error)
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
	timeout    time.Duration
	life       context.Context
	stop       context.CancelFunc
	dispatcher *dispatcher
}

// New returns a client for a URL such as http://store.shop.svc:8080. It connects with the first call.
func New(address string, options Options) (*Client, error) {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Host == "" || (parsed.Scheme != "http" && parsed.Scheme != "https") {
		return nil, fmt.Errorf("dedalus: expected a URL such as http://HOST:8080, not %q", address)
	}
	if (options.TLS != nil || options.CAFile != "") && parsed.Scheme != "https" {
		return nil, fmt.Errorf("dedalus: TLS needs an https URL, not %q", address)
	}
	if options.Timeout < 0 || options.Timeout > maxTimeout {
		return nil, fmt.Errorf("dedalus: the timeout must be between 0 and %v, not %v", maxTimeout, options.Timeout)
	}
	options.Repeatable = slices.Clone(options.Repeatable)
	c := &Client{timeout: cmp.Or(options.Timeout, defaultTimeout)}
	c.life, c.stop = context.WithCancel(context.Background())
	c.dispatcher = &dispatcher{life: c.life, endpoint: newEndpoint(parsed, options)}
	return c, nil
}

// Call sends a request and returns its first reply. The fields are a struct, a map or nil.
// Test an error for [ErrUnknownOutcome] first, because it can also wrap the last [Problem].
//
// Call returns as soon as the context ends, and the client then stops retrying.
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
	ctx, cancel := context.WithTimeout(ctx, wait+c.timeout)
	defer cancel()
	line, err := encodeLine(request, fields)
	if err != nil {
		return Reply{}, err
	}
	one := &call{ctx: ctx, request: request, line: line, done: make(chan struct{})}
	one.deadline, _ = ctx.Deadline()
	if wait > 0 {
		one.waitEnd = time.Now().Add(wait)
	}
	c.dispatcher.add(one)
	select {
	case <-one.done:
	case <-ctx.Done():
		c.dispatcher.abandon(one, ctx.Err())
	case <-c.life.Done():
		c.dispatcher.abandon(one, ErrClosed)
	}
	return one.reply, one.err
}

// Close ends all calls, closes the connections, and takes up to a second to release stored answers.
func (c *Client) Close() error {
	c.stop()
	c.dispatcher.close()
	return nil
}
