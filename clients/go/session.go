package dedalus

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand"
	"net"
	"net/http"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

const (
	// A new session belongs to the router that the connection reaches by then.
	maxSessionAge = 5 * time.Minute
	// A router writes a blank line every five seconds.
	maxSilence      = 15 * time.Second
	connectTimeout  = 5 * time.Second
	attemptTimeout  = 10 * time.Second
	firstPause      = 50 * time.Millisecond
	maxPause        = time.Second
	maxProblemBytes = 1 << 20
)

// A session has one connection and one batch at a time, so the batch's first id is its low.
type session struct {
	url          string
	options      Options
	transport    *http.Transport
	number       string
	deduplicated []string
	opened       time.Time
	lastID       int64
}

func newSession(url string, options Options) *session {
	return &session{url: url, options: options, transport: &http.Transport{
		Proxy:              http.ProxyFromEnvironment,
		DialContext:        (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSClientConfig:    options.TLS,
		IdleConnTimeout:    30 * time.Second,
		DisableCompression: true,
	}}
}

// complete sends calls until all have ended, or the context has.
func (s *session) complete(ctx context.Context, calls []*call) {
	if time.Since(s.opened) > maxSessionAge {
		s.number = ""
	}
	for _, one := range calls {
		s.lastID++
		one.id = s.lastID
	}
	for pause := firstPause; ctx.Err() == nil; pause = min(2*pause, maxPause) {
		s.attempt(ctx, calls)
		if calls = slices.DeleteFunc(calls, (*call).hasEnded); len(calls) == 0 {
			return
		}
		select {
		case <-time.After(pause/2 + time.Duration(rand.Int63n(int64(pause/2)))):
		case <-ctx.Done():
		}
	}
}

func (s *session) attempt(ctx context.Context, calls []*call) {
	failed := s.open(ctx)
	if failed == nil {
		// The monotonic clock stops while a host is suspended, but stored answers expire.
		now := time.Now().Round(0)
		calls = slices.DeleteFunc(slices.Clone(calls), func(one *call) bool {
			if now.After(one.deadline) {
				one.abandon(context.DeadlineExceeded)
			}
			return !one.begin()
		})
		if len(calls) == 0 {
			return
		}
		path := fmt.Sprintf("/v1/batch?session=%s&low=%d&timeout=%s", s.number, calls[0].id, millis(s.timeout(calls)))
		failed = s.post(ctx, path, encode(calls), func(lines *json.Decoder) error { return s.read(lines, calls) })
	}
	for _, one := range calls {
		// The callers report a cancellation themselves.
		if one != nil && ctx.Err() == nil {
			one.fail(failed, s.isRepeatable(one))
		}
	}
}

func (s *session) open(ctx context.Context) *failure {
	if s.number != "" {
		return nil
	}
	var opened struct {
		Session      string
		Deduplicated []string
	}
	if failed := s.post(ctx, "/v1/sessions", nil, func(in *json.Decoder) error { return in.Decode(&opened) }); failed != nil {
		return &failure{err: fmt.Errorf("dedalus: cannot open a session: %w", failed.err), temporary: failed.temporary}
	}
	s.number, s.deduplicated, s.opened = opened.Session, opened.Deduplicated, time.Now()
	return nil
}

func (s *session) isRepeatable(one *call) bool {
	return slices.Contains(s.deduplicated, one.request) || slices.Contains(s.options.Repeatable, one.request)
}

// timeout gives a call that cannot be retried all its time in one attempt.
func (s *session) timeout(calls []*call) (longest time.Duration) {
	for _, one := range calls {
		limit := maxTimeout
		if s.isRepeatable(one) {
			limit = attemptTimeout
		}
		longest = max(longest, min(limit, time.Until(one.deadline)))
	}
	return longest
}

func encode(calls []*call) (body []byte) {
	for _, one := range calls {
		body = append(body, one.line...)
		if !one.waitEnd.IsZero() {
			body = fmt.Appendf(body, `,"wait":%q`, millis(time.Until(one.waitEnd)))
		}
		body = fmt.Appendf(body, ",\"id\":%d}\n", one.id)
	}
	return body
}

func millis(d time.Duration) string { return fmt.Sprintf("%dms", max(1, d.Milliseconds())) }

// read ends the attempts of calls, and sets their places to nil.
func (s *session) read(lines *json.Decoder, calls []*call) error {
	for range calls {
		line := struct {
			Reply
			Index   int      `json:"index"`
			Problem *Problem `json:"problem"`
		}{Index: -1}
		if err := lines.Decode(&line); err != nil {
			return err
		}
		if line.Index < 0 || line.Index >= len(calls) || calls[line.Index] == nil {
			return fmt.Errorf("unexpected index %d", line.Index)
		}
		if one := calls[line.Index]; line.Problem == nil {
			one.succeed(line.Reply)
		} else {
			one.fail(line.Problem.failure(), s.isRepeatable(one))
		}
		calls[line.Index] = nil
	}
	return nil
}

func (s *session) post(ctx context.Context, path string, body []byte, read func(*json.Decoder) error) *failure {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := time.AfterFunc(maxSilence, func() { cancel(errors.New("the router is silent")) })
	defer silence.Stop()
	var connected atomic.Bool
	trace := &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }}
	request, err := s.request(httptrace.WithClientTrace(ctx, trace), path, body)
	if err != nil {
		// A local run has no token file while it restarts.
		return &failure{err: err, temporary: errors.Is(err, fs.ErrNotExist)}
	}
	response, err := s.transport.RoundTrip(request)
	if err != nil {
		var untrusted *tls.CertificateVerificationError
		return &failure{err: err, uncertain: connected.Load(), temporary: !errors.As(err, &untrusted)}
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return rejection(response)
	}
	if err := read(json.NewDecoder(watchedReader{response.Body, silence})); err != nil {
		return &failure{err: fmt.Errorf("incomplete response: %w", err), uncertain: true, temporary: true}
	}
	// Only a connection whose response has ended is used again.
	_, _ = io.Copy(io.Discard, response.Body)
	return nil
}

func (s *session) request(ctx context.Context, path string, body []byte) (*http.Request, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, s.url+path, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	if s.options.Token != nil {
		token, err := s.options.Token()
		if err != nil {
			return nil, fmt.Errorf("no token: %w", err)
		}
		request.Header.Set("Authorization", "Bearer "+token)
	}
	return request, nil
}

// rejection trusts only a router's own problem. A proxy can answer 503 for a request that has run.
func rejection(response *http.Response) *failure {
	var problem Problem
	err := json.NewDecoder(io.LimitReader(response.Body, maxProblemBytes)).Decode(&problem)
	if err == nil && strings.HasPrefix(problem.Type, problemPrefix) {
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
