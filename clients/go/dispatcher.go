package dedalus

import (
	"container/list"
	"context"
	"slices"
	"sync"
	"time"
)

const (
	maxBatchCalls = 512
	maxBatchBytes = 256 << 10
	maxBatches    = 32
	maxWaits      = 1024
	// Calls gather while this many batches are in flight and younger than slowBatch.
	maxYoungBatches = 2
	slowBatch       = 20 * time.Millisecond
	idleTimeout     = 10 * time.Second
	closeTimeout    = 200 * time.Millisecond
)

// A dispatcher gathers calls into batches. Each batch has a goroutine, and an idle dispatcher has none.
type dispatcher struct {
	life     context.Context
	endpoint *endpoint
	releases releases
	running  sync.WaitGroup // The goroutines of the batches.

	mu sync.Mutex
	// The queues hold only calls whose callers are blocked.
	queue, queuedWaits    list.List
	batches, young, waits int
	idle                  []idleSession // Oldest first.
	sweep                 *time.Timer   // Nil while no idle session has a connection.
	releasedAt            time.Time     // By releaseIdle.
}

// A batch is the calls that one session sends until all have ended. A call that waits is alone in it.
type batch struct {
	calls   []*call
	cancel  context.CancelFunc
	isYoung bool
}

type idleSession struct {
	*session
	since time.Time
}

func (d *dispatcher) queueOf(one *call) *list.List {
	if one.waits() {
		return &d.queuedWaits
	}
	return &d.queue
}

func (d *dispatcher) add(one *call) {
	d.mu.Lock()
	defer d.mu.Unlock()
	one.queued = d.queueOf(one).PushBack(one)
	d.dispatchLocked()
}

// abandon ends a call now, and its batch with its last call. That closes the connection, which
// ends a wait at the router.
func (d *dispatcher) abandon(one *call, cause error) {
	isEarly := one.abandon(cause)
	d.mu.Lock()
	defer d.mu.Unlock()
	if one.batch == nil {
		d.queueOf(one).Remove(one.queued)
	} else if isEarly && !slices.ContainsFunc(one.batch.calls, (*call).isOpen) {
		one.batch.cancel()
	}
}

func (d *dispatcher) dispatchLocked() {
	if d.life.Err() != nil {
		return
	}
	for d.queuedWaits.Len() > 0 && d.waits < maxWaits {
		d.waits++
		d.startLocked(&batch{calls: []*call{d.queuedWaits.Remove(d.queuedWaits.Front()).(*call)}})
	}
	for d.queue.Len() > 0 && d.batches < maxBatches && d.young < maxYoungBatches {
		d.batches++
		d.young++
		d.startLocked(&batch{calls: d.gatherLocked(), isYoung: true})
	}
}

func (d *dispatcher) gatherLocked() (calls []*call) {
	for size := 0; d.queue.Len() > 0 && len(calls) < maxBatchCalls; {
		next := d.queue.Front().Value.(*call)
		if size += len(next.line); size > maxBatchBytes && len(calls) > 0 {
			break
		}
		d.queue.Remove(next.queued)
		calls = append(calls, next)
	}
	return calls
}

// startLocked uses the latest idle session, because each new one leaves stored answers behind.
func (d *dispatcher) startLocked(b *batch) {
	var ctx context.Context
	ctx, b.cancel = context.WithCancel(d.life)
	for _, one := range b.calls {
		one.batch = b
	}
	var s *session
	if last := len(d.idle) - 1; last >= 0 {
		s = d.idle[last].session
		d.idle = slices.Delete(d.idle, last, last+1)
	} else {
		s = &session{connection: connection{endpoint: d.endpoint}, releases: &d.releases}
	}
	aging := time.AfterFunc(slowBatch, func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.ageLocked(b)
	})
	d.running.Go(func() {
		defer d.finish(b, s)
		defer aging.Stop()
		s.complete(ctx, slices.Clone(b.calls), d.releaseIdle)
	})
}

func (d *dispatcher) ageLocked(b *batch) {
	if b.isYoung {
		b.isYoung = false
		d.young--
	}
	d.dispatchLocked()
}

func (d *dispatcher) finish(b *batch, s *session) {
	b.cancel()
	d.mu.Lock()
	defer d.mu.Unlock()
	if b.calls[0].waits() {
		d.waits--
	} else {
		d.batches--
	}
	if d.life.Err() != nil {
		s.giveUpAnswers()
		s.close()
		return
	}
	d.idle = append(d.idle, idleSession{s, time.Now()})
	if d.sweep == nil {
		d.sweep = time.AfterFunc(idleTimeout, func() { d.disconnect(idleTimeout) })
	}
	d.ageLocked(b)
}

// releaseIdle precedes a retry, because the answers of idle sessions can be what blocks it.
func (d *dispatcher) releaseIdle() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if time.Since(d.releasedAt) < time.Second {
		return
	}
	d.releasedAt = time.Now()
	for _, s := range d.idle {
		s.giveUpAnswers()
	}
	go d.releases.send(d.endpoint)
}

// close follows the end of life. A batch then ends at once, unless its token function blocks.
func (d *dispatcher) close() {
	// No batch starts after this lock.
	d.mu.Lock()
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	d.mu.Unlock()
	go func() {
		defer cancel()
		d.running.Wait()
	}()
	<-ctx.Done()
	d.disconnect(0)
}

// disconnect closes the connections that have been idle for some time, and releases their answers.
// Their sessions remain.
func (d *dispatcher) disconnect(idleFor time.Duration) {
	defer d.releases.send(d.endpoint)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.sweep != nil {
		d.sweep.Stop()
		d.sweep = nil
	}
	for _, s := range d.idle {
		if left := idleFor - time.Since(s.since); left > 0 {
			d.sweep = time.AfterFunc(left, func() { d.disconnect(idleFor) })
			return
		}
		s.giveUpAnswers()
		s.close()
	}
}
