package dedalus

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"
)

// net/http reads these variables once, so a single test cannot set them.
func TestMain(m *testing.M) {
	os.Setenv("HTTP_PROXY", "http://127.0.0.1:0")
	os.Unsetenv("NO_PROXY")
	os.Unsetenv("no_proxy")
	m.Run()
}

func TestATLSConfigurationThatOffersHTTP2Works(t *testing.T) {
	ingress := newServer(t, reply)
	ingress.EnableHTTP2 = true
	ingress.TLS = &tls.Config{NextProtos: []string{"h2", "http/1.1"}}
	ingress.StartTLS()
	shared := &tls.Config{RootCAs: x509.NewCertPool(), NextProtos: []string{"h2", "http/1.1"}}
	shared.RootCAs.AddCert(ingress.Certificate())

	mustCall(t, newClient(t, ingress.URL, Options{TLS: shared, Timeout: 10 * time.Second}))
	if len(shared.NextProtos) != 2 {
		t.Errorf("the caller's configuration has changed: %v", shared.NextProtos)
	}
}

func TestOnlyTheOptionSelectsAProxy(t *testing.T) {
	proxy, router := startServer(t, reply), startServer(t, reply)
	// net/http uses no proxy for a loopback address, but the unspecified one also means this host.
	address := strings.Replace(router.URL, "127.0.0.1", "0.0.0.0", 1)

	mustCall(t, newClient(t, address, Options{}))
	parsed, _ := url.Parse(proxy.URL)
	mustCall(t, newClient(t, address, Options{Proxy: http.ProxyURL(parsed)}))
	if len(proxy.batches) != 1 || len(router.batches) != 1 {
		t.Errorf("the proxy has had %d batches, and the router %d", len(proxy.batches), len(router.batches))
	}
}

func TestATokenWithALineBreakIsRefusedAndNotShown(t *testing.T) {
	server := startServer(t, reply)
	client := newClient(t, server.URL, Options{Token: func() (string, error) { return "secret\nx: y", nil }})
	_, err := client.Call(t.Context(), "put", nil)
	if err == nil || errors.Is(err, context.DeadlineExceeded) || strings.Contains(err.Error(), "secret") {
		t.Error(err)
	}
}
