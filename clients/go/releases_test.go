package dedalus

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
)

func TestASessionIsReleasedOnceWhenIdleAndWhenClosed(t *testing.T) {
	server := startServer(t, reply)
	client := newClient(t, server.URL, Options{})
	expect := func(low int) {
		t.Helper()
		want := fmt.Sprintf(`{"8%s":%d}`, strings.Repeat("0", 31), low)
		if got := <-server.releases; got != want {
			t.Errorf("released %s, want %s", got, want)
		}
	}
	mustCall(t, client)
	awaitState(t, client, "an idle session", func(d *dispatcher) bool { return len(d.idle) == 1 })
	client.dispatcher.disconnect(0)
	client.dispatcher.disconnect(0)
	expect(2)
	mustCall(t, client)
	client.Close()
	expect(3)
}

func TestPendingReleasesAreBounded(t *testing.T) {
	var pending releases
	for i := range maxReleases + 1 {
		pending.add(strconv.Itoa(i), 2)
	}
	if len(pending.lows) != maxReleases {
		t.Errorf("%d releases are pending, want %d", len(pending.lows), maxReleases)
	}
}
