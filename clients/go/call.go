package dedalus

import (
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"
)

// A Reply is the answer of the protocol.
type Reply struct {
	// Name is empty if the request declares no reply.
	Name string `json:"reply"`
	// Status is 200, the status that the reply declares, or 202 without a reply.
	Status int             `json:"status"`
	Fields json.RawMessage `json:"fields"`
}

// Decode unmarshals the fields. Give integers the type int64, because float64 rounds them.
func (r Reply) Decode(fields any) error { return json.Unmarshal(r.Fields, fields) }

// A call is one request with all its attempts. Its caller and one session share it.
type call struct {
	request  string
	line     []byte    // The JSON object without its closing brace.
	waitEnd  time.Time // Zero unless the call waits.
	deadline time.Time
	id       int64
	done     chan struct{}

	mu        sync.Mutex
	inFlight  bool
	uncertain bool // An earlier attempt may have taken effect.
	ended     bool
	reply     Reply
	err       error // The latest failure, until the call ends.
}

// begin starts an attempt, unless the call has ended.
func (c *call) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inFlight = !c.ended
	return c.inFlight
}

func (c *call) hasEnded() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ended
}

func (c *call) succeed(reply Reply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.ended {
		c.ended, c.reply, c.err = true, reply, nil
		close(c.done)
	}
}

// fail ends an attempt, and also the call unless a retry is safe and can help.
func (c *call) fail(f *failure, repeatable bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended {
		return
	}
	c.inFlight, c.err = false, f.err
	c.uncertain = c.uncertain || f.uncertain
	if !f.temporary || (c.uncertain && !repeatable) {
		c.endLocked()
	}
}

func (c *call) abandon(cause error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.ended {
		c.err = errors.Join(cause, c.err)
		c.endLocked()
	}
}

func (c *call) endLocked() {
	if c.uncertain || c.inFlight {
		c.err = fmt.Errorf("%w: %w", ErrUnknownOutcome, c.err)
	}
	c.ended = true
	close(c.done)
}
