package main

import (
	"encoding/binary"
	"encoding/gob"
	"io"
	"iter"

	"github.com/lni/dragonboat/v4/statemachine"
)

// A frame is a request with its length.
type frame []byte

type key [16]byte

func (f frame) writes() bool    { return f[2] == 1 }
func (f frame) session() uint32 { return binary.BigEndian.Uint32(f[3:]) }
func (f frame) number() uint64  { return binary.BigEndian.Uint64(f[7:]) }
func (f frame) key() key        { return key(f[15:31]) }
func (f frame) value() []byte   { return f[31:] }

func frameSize(start []byte) int { return 2 + int(binary.BigEndian.Uint16(start)) }

func frames(bytes []byte) iter.Seq[frame] {
	return func(yield func(frame) bool) {
		for len(bytes) > 0 && yield(bytes[:frameSize(bytes)]) {
			bytes = bytes[frameSize(bytes):]
		}
	}
}

func appendReply(replies []byte, session uint32, found versioned) []byte {
	replies = binary.BigEndian.AppendUint16(replies, uint16(12+len(found.Value)))
	replies = binary.BigEndian.AppendUint32(replies, session)
	replies = binary.BigEndian.AppendUint64(replies, found.Version)
	return append(replies, found.Value...)
}

type versioned struct {
	Version uint64
	Value   string
}

type lastPut struct{ Number, Version uint64 }

// The machine's fields are exported for its snapshots.
type machine struct {
	Version  uint64
	Values   map[key]versioned
	Sessions map[uint32]lastPut
}

func newMachine(_, _ uint64) statemachine.IStateMachine {
	return &machine{Values: map[key]versioned{}, Sessions: map[uint32]lastPut{}}
}

func (m *machine) store(put frame) uint64 {
	m.Version++
	m.Values[put.key()] = versioned{m.Version, string(put.value())}
	return m.Version
}

// Update applies an entry, which is a mode followed by puts.
func (m *machine) Update(entry statemachine.Entry) (statemachine.Result, error) {
	mode, puts := entry.Cmd[0], entry.Cmd[1:]
	if mode == single {
		return statemachine.Result{Value: m.store(puts)}, nil
	}
	replies := make([]byte, 0, len(puts)/2)
	for put := range frames(puts) {
		last := m.Sessions[put.session()]
		if last.Number < put.number() {
			last = lastPut{put.number(), m.store(put)}
			m.Sessions[put.session()] = last
		}
		replies = appendReply(replies, put.session(), versioned{Version: last.Version})
	}
	return statemachine.Result{Data: replies}, nil
}

func (m *machine) Lookup(gets any) (any, error) {
	var replies []byte
	for get := range frames(gets.([]byte)) {
		replies = appendReply(replies, get.session(), m.Values[get.key()])
	}
	return replies, nil
}

func (m *machine) SaveSnapshot(to io.Writer, _ statemachine.ISnapshotFileCollection, _ <-chan struct{}) error {
	return gob.NewEncoder(to).Encode(m)
}

func (m *machine) RecoverFromSnapshot(from io.Reader, _ []statemachine.SnapshotFile, _ <-chan struct{}) error {
	return gob.NewDecoder(from).Decode(m)
}

func (m *machine) Close() error { return nil }
