package dedalus

import (
	"errors"
	"fmt"
	"strings"
)

// ErrUnknownOutcome marks a call that may have taken effect, or may still do so.
// A call that fails with any other error has had no effect.
var ErrUnknownOutcome = errors.New("dedalus: the outcome is unknown")

// ErrClosed ends the calls of a closed client.
var ErrClosed = errors.New("dedalus: the client is closed")

const problemPrefix = "urn:dedalus:problem:"

// A Problem is an error that a router has reported (RFC 9457).
type Problem struct {
	Type   string `json:"type"`
	Status int    `json:"status"`
	Detail string `json:"detail"`
	// Field names the invalid field, if there is one.
	Field string `json:"field"`
}

// Kind returns the stable name of the problem, such as "constraint" or "quota".
func (p *Problem) Kind() string { return strings.TrimPrefix(p.Type, problemPrefix) }

func (p *Problem) Error() string { return fmt.Sprintf("%s (%d): %s", p.Kind(), p.Status, p.Detail) }

// A failure is the end of an attempt without a reply.
type failure struct {
	err       error
	uncertain bool // The attempt may have taken effect.
	temporary bool // Another attempt may succeed.
}

func (p *Problem) failure() *failure {
	return &failure{
		err:       p,
		uncertain: p.Status >= 500 && p.Kind() != "stopping" && p.Kind() != "quota",
		temporary: p.Status == 429 || p.Status == 503 || p.Status == 504,
	}
}
