package dedalus

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/url"
	"slices"
	"time"
)

const (
	// A new session belongs to the router that the connection reaches by then.
	maxSessionAge  = 5 * time.Minute
	attemptTimeout = 10 * time.Second
	firstPause     = 50 * time.Millisecond
	maxPause       = time.Second
	// A router limits a reply to 28 MiB of JSON.
	maxLineBytes = 32 << 20
)

// A session has one connection and one batch at a time, so the batch's first id is its low.
type session struct {
	connection
	releases     *releases
	number       string
	deduplicated []string
	opened       time.Time
	lastID       int64
	hasAnswers   bool // A service may store answers to the calls since the last release.
}

// complete sends calls until all have ended, or the context has. It modifies the slice.
func (s *session) complete(ctx context.Context, calls []*call, beforeRetry func()) {
	if time.Since(s.opened) > maxSessionAge {
		s.replace()
	}
	for _, one := range calls {
		s.lastID++
		one.id = s.lastID
	}
	if first := calls[0]; first.waits() {
		// Closing the connection ends a wait, but the router may notice that late.
		defer func() {
			if !first.hasEnded() || errors.Is(first.err, ErrUnknownOutcome) {
				s.replace()
			}
		}()
	}
	for pause := firstPause; ctx.Err() == nil; pause = min(2*pause, maxPause) {
		s.attempt(ctx, calls)
		if calls = slices.DeleteFunc(calls, (*call).hasEnded); len(calls) == 0 {
			return
		}
		beforeRetry()
		select {
		case <-time.After(pause/2 + rand.N(pause/2)):
		case <-ctx.Done():
		}
	}
}

// replace makes the next batch open a new session.
func (s *session) replace() {
	s.giveUpAnswers()
	s.number = ""
}

// giveUpAnswers needs a session without open calls.
func (s *session) giveUpAnswers() {
	if s.hasAnswers {
		s.hasAnswers = false
		s.releases.add(s.number, s.lastID+1)
	}
}

func (s *session) attempt(ctx context.Context, calls []*call) {
	failed := s.open(ctx)
	if failed == nil {
		failed = s.prepare(ctx)
	}
	if failed == nil {
		// Connecting takes time, so only now is it known which calls are still wanted.
		// The monotonic clock stops while a host is suspended, but stored answers expire.
		now := time.Now().Round(0)
		calls = slices.DeleteFunc(slices.Clone(calls), func(one *call) bool { return !one.begin(now) })
		if len(calls) == 0 {
			s.release()
			return
		}
		s.hasAnswers = len(s.deduplicated) > 0
		path := fmt.Sprintf("/v1/batch?session=%s&low=%d&timeout=%s", s.number, calls[0].id, millis(s.timeout(calls)))
		failed = s.post(ctx, path, encode(calls), func(body io.Reader) error { return s.read(body, calls) })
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
	failed := s.prepare(ctx)
	if failed == nil {
		failed = s.post(ctx, "/v1/sessions", nil, func(body io.Reader) error { return readDocument(body, &opened) })
	}
	if failed == nil && opened.Session == "" {
		failed = &failure{err: errors.New("the server has returned none"), temporary: true}
	}
	if failed != nil {
		return &failure{err: fmt.Errorf("dedalus: cannot open a session: %w", failed.err), temporary: failed.temporary}
	}
	s.number, s.deduplicated, s.opened = url.QueryEscape(opened.Session), opened.Deduplicated, time.Now()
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
		if one.waits() {
			body = fmt.Appendf(body, `,"wait":%q`, millis(time.Until(one.waitEnd)))
		}
		body = fmt.Appendf(body, ",\"id\":%d}\n", one.id)
	}
	return body
}

func millis(d time.Duration) string { return fmt.Sprintf("%dms", max(1, d.Milliseconds())) }

// read ends the attempts of calls, and sets their places to nil.
func (s *session) read(body io.Reader, calls []*call) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(nil, maxLineBytes)
	for missing, wanted := len(calls), calls; missing > 0; {
		for len(wanted) > 0 && !wanted[0].isOpen() {
			wanted = wanted[1:]
		}
		if len(wanted) == 0 {
			return errors.New("no call needs the rest")
		}
		if !lines.Scan() {
			return cmp.Or(lines.Err(), io.ErrUnexpectedEOF)
		}
		if text := bytes.TrimSpace(lines.Bytes()); len(text) > 0 {
			if err := s.settle(text, calls); err != nil {
				return err
			}
			missing--
		}
	}
	return nil
}

func (s *session) settle(text []byte, calls []*call) error {
	line := struct {
		Reply
		Index   int      `json:"index"`
		Problem *Problem `json:"problem"`
	}{Index: -1}
	if err := json.Unmarshal(text, &line); err != nil {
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
	return nil
}
