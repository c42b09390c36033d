package dedalus

import (
	"context"
	"encoding/json"
	"io"
	"sync"
	"time"
)

const (
	releaseTimeout = time.Second
	maxReleases    = 4096
)

// releases are the sessions whose stored answers a service may free, with their lows.
type releases struct {
	mu   sync.Mutex
	lows map[string]int64
}

func (r *releases) add(session string, low int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.lows == nil {
		r.lows = map[string]int64{}
	}
	if len(r.lows) < maxReleases {
		r.lows[session] = low
	}
}

// send makes one short attempt, because an answer that is not released still expires.
func (r *releases) send(to *endpoint) {
	r.mu.Lock()
	lows := r.lows
	r.lows = nil
	r.mu.Unlock()
	if len(lows) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), releaseTimeout)
	defer cancel()
	// The user's token function can block for longer.
	go func() {
		defer cancel()
		c := connection{endpoint: to}
		defer c.close()
		if body, err := json.Marshal(lows); err == nil && c.prepare(ctx) == nil {
			c.post(ctx, "/v1/release", body, func(io.Reader) error { return nil })
		}
	}()
	<-ctx.Done()
}
