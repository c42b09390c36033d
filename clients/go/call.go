package dedalus

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// A call is one request with all its attempts. Its caller and one session share it.
type call struct {
	ctx      context.Context // The caller's, which can end before the caller notices.
	request  string
	line     []byte    // The JSON object without its closing brace.
	waitEnd  time.Time // Zero unless the call waits.
	deadline time.Time
	id       int64
	done     chan struct{}

	// The dispatcher's lock guards these two.
	queued *list.Element
	batch  *batch

	mu        sync.Mutex
	inFlight  bool
	uncertain bool // An earlier attempt may have taken effect.
	ended     bool
	reply     Reply
	err       error // The latest failure, until the call ends.
}

func (c *call) waits() bool { return !c.waitEnd.IsZero() }

// begin starts an attempt, unless the call has ended or should have.
func (c *call) begin(now time.Time) bool {
	if err := c.ctx.Err(); err != nil {
		c.abandon(err)
	} else if now.After(c.deadline) {
		c.abandon(context.DeadlineExceeded)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inFlight = !c.ended
	return c.inFlight
}

func (c *call) hasEnded() bool {
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// isOpen accepts nil, which stands for a call whose attempt has ended.
func (c *call) isOpen() bool { return c != nil && !c.hasEnded() }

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

// abandon ends the call, and returns false if it had already ended.
func (c *call) abandon(cause error) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended {
		return false
	}
	c.err = errors.Join(cause, c.err)
	c.endLocked()
	return true
}

func (c *call) endLocked() {
	if c.uncertain || c.inFlight {
		c.err = fmt.Errorf("%w: %w", ErrUnknownOutcome, c.err)
	}
	c.ended = true
	close(c.done)
}
