package main

import (
	"bufio"
	"context"
	"log"
	"net"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/client"
	"github.com/lni/dragonboat/v4/statemachine"
)

const (
	single  = 0
	batched = 1
	timeout = 30 * time.Second
)

// A front serves one connection.
type front struct {
	host    *dragonboat.NodeHost
	input   *bufio.Reader
	replies chan []byte
}

func serve(host *dragonboat.NodeHost, socket net.Conn) {
	defer socket.Close()
	f := front{host, bufio.NewReaderSize(socket, 1<<17), make(chan []byte, 1<<12)}
	go func() {
		output := bufio.NewWriterSize(socket, 1<<16)
		for replies := range f.replies {
			must(output.Write(replies))
			if len(f.replies) == 0 && output.Flush() != nil {
				return
			}
		}
	}()
	if must(f.input.ReadByte()) == single {
		f.serveSessions()
	} else {
		f.serveBatches()
	}
}

// requests yields each frame, which is valid until the next one, until the client closes the connection.
func (f front) requests(yield func(frame) bool) {
	for {
		length, err := f.input.Peek(2)
		if err != nil {
			return
		}
		request := must(f.input.Peek(frameSize(length)))
		must(f.input.Discard(len(request)))
		if !yield(request) {
			return
		}
	}
}

func (f front) serveSessions() {
	sessions := map[uint32]chan []byte{}
	for request := range f.requests {
		entries, isOpen := sessions[request.session()]
		if !isOpen {
			entries = make(chan []byte, 1)
			defer close(entries)
			sessions[request.session()] = entries
			go f.serveSession(entries)
		}
		entries <- append([]byte{single}, request...)
	}
}

func (f front) serveSession(entries <-chan []byte) {
	deadline, cancel := context.WithTimeout(context.Background(), timeout)
	session := must(f.host.SyncGetSession(deadline, group))
	cancel()
	for entry := range entries {
		if request := frame(entry[1:]); request.writes() {
			version := f.write(session, entry).Value
			session.ProposalCompleted()
			f.replies <- appendReply(make([]byte, 0, 14), request.session(), versioned{Version: version})
		} else {
			f.read(request)
		}
	}
}

func (f front) serveBatches() {
	noSession := f.host.GetNoOPSession(group)
	entry := []byte{batched}
	var gets []byte
	for request := range f.requests {
		if request.writes() {
			entry = append(entry, request...)
		} else {
			gets = append(gets, request...)
		}
		if f.input.Buffered() == 0 && len(entry) > 1 {
			full := entry
			entry = append(make([]byte, 0, len(full)), batched)
			go func() { f.replies <- f.write(noSession, full).Data }()
		}
		if f.input.Buffered() == 0 && len(gets) > 0 {
			go f.read(gets)
			gets = nil
		}
	}
}

func (f front) write(session *client.Session, entry []byte) statemachine.Result {
	pending := must(f.host.Propose(session, entry, timeout))
	defer pending.Release()
	return await(pending)
}

func (f front) read(gets []byte) {
	pending := must(f.host.ReadIndex(group, timeout))
	defer pending.Release()
	await(pending)
	f.replies <- must(f.host.ReadLocalNode(pending, gets)).([]byte)
}

func await(pending *dragonboat.RequestState) statemachine.Result {
	outcome := <-pending.AppliedC()
	if !outcome.Completed() {
		log.Fatalf("a request has failed: %+v", outcome)
	}
	return outcome.GetResult()
}
