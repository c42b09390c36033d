package dedalus

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"
)

const (
	// A router writes a blank line every five seconds.
	maxSilence       = 15 * time.Second
	connectTimeout   = 5 * time.Second
	maxDocumentBytes = 1 << 20
)

var errSilent = errors.New("the router is silent")

// An endpoint is the address and the options that a client's connections share.
type endpoint struct {
	scheme, address, base string
	options               Options
}

func newEndpoint(parsed *url.URL, options Options) *endpoint {
	options.TLS = cmp.Or(options.TLS, &tls.Config{}).Clone()
	// A transport that shares the configuration adds h2, which an ingress would then choose.
	options.TLS.NextProtos = []string{"http/1.1"}
	return &endpoint{
		scheme:  parsed.Scheme,
		address: net.JoinHostPort(parsed.Hostname(), parsed.Port()),
		base:    strings.TrimRight(parsed.String(), "/"),
		options: options,
	}
}

func (e *endpoint) dial(ctx context.Context) (*http.ClientConn, error) {
	config := e.options.TLS.Clone()
	if e.options.CAFile != "" {
		text, err := os.ReadFile(e.options.CAFile)
		if err != nil {
			return nil, err
		}
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM(text) {
			return nil, fmt.Errorf("%s contains no certificate", e.options.CAFile)
		}
	}
	transport := &http.Transport{
		Proxy:               e.options.Proxy,
		DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSClientConfig:     config,
		TLSHandshakeTimeout: connectTimeout,
		DisableCompression:  true,

		MaxResponseHeaderBytes: 64 << 10,
	}
	return transport.NewClientConn(ctx, e.scheme, e.address)
}

// A connection has one request at a time: prepare, and then post or release.
type connection struct {
	*endpoint
	http          *http.ClientConn
	authorization string
}

// prepare gets the token and connects. If it fails, no request has left the process.
func (c *connection) prepare(ctx context.Context) *failure {
	if c.options.Token != nil {
		if failed := c.authorize(ctx); failed != nil {
			return failed
		}
	}
	if c.http != nil && c.http.Reserve() == nil {
		return nil
	}
	c.close()
	var err error
	if c.http, err = c.dial(ctx); err == nil {
		err = c.http.Reserve()
	}
	if err != nil {
		_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
		return &failure{err: err, temporary: !untrusted}
	}
	return nil
}

func (c *connection) authorize(ctx context.Context) *failure {
	// A function that blocks must not keep the connection open.
	if open := c.http; open != nil {
		defer context.AfterFunc(ctx, func() { _ = open.Close() })()
	}
	token, err := c.options.Token()
	if err == nil && strings.ContainsFunc(token, func(r rune) bool { return r < ' ' || r > '~' }) {
		err = errors.New("it must be one line of ASCII text")
	}
	if err != nil {
		// A local run has no token file while it restarts.
		return &failure{err: fmt.Errorf("dedalus: no token: %w", err), temporary: errors.Is(err, fs.ErrNotExist)}
	}
	c.authorization = "Bearer " + token
	return nil
}

func (c *connection) release() { c.http.Release() }

// post sends a request, and passes the body of a successful response to read.
func (c *connection) post(ctx context.Context, path string, body []byte, read func(io.Reader) error) *failure {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := time.AfterFunc(maxSilence, func() { cancel(errSilent) })
	defer silence.Stop()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, c.base+path, bytes.NewReader(body))
	if err != nil {
		c.release()
		return &failure{err: err}
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	if c.authorization != "" {
		request.Header.Set("Authorization", c.authorization)
	}
	response, err := c.http.RoundTrip(request)
	if err != nil {
		c.close()
		return &failure{err: err, uncertain: true, temporary: true}
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return rejection(response)
	}
	if err := read(watchedReader{response.Body, silence}); err != nil {
		c.close()
		return &failure{err: fmt.Errorf("incomplete response: %w", err), uncertain: true, temporary: true}
	}
	// Only a connection whose response has ended is used again.
	silence.Reset(time.Second)
	_, _ = io.Copy(io.Discard, response.Body)
	return nil
}

// close does not wait, because closing a TLS connection writes to it.
func (c *connection) close() {
	if c.http != nil {
		go c.http.Close()
		c.http = nil
	}
}

func readDocument(body io.Reader, document any) error {
	return json.NewDecoder(io.LimitReader(body, maxDocumentBytes)).Decode(document)
}

// rejection trusts only a router's own problem. A proxy can answer 503 for a request that has run.
func rejection(response *http.Response) *failure {
	var problem Problem
	if readDocument(response.Body, &problem) == nil && strings.HasPrefix(problem.Type, problemPrefix) {
		return problem.failure()
	}
	status := response.StatusCode
	return &failure{
		err:       fmt.Errorf("status %d from a server that is no router", status),
		uncertain: true,
		temporary: status >= 500 || status == http.StatusRequestTimeout || status == http.StatusTooManyRequests,
	}
}

type watchedReader struct {
	io.Reader
	silence *time.Timer
}

func (r watchedReader) Read(p []byte) (int, error) {
	r.silence.Reset(maxSilence)
	return r.Reader.Read(p)
}
