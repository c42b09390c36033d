package dedalus

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestABindingTrustsOnlyItsCurrentCAsAndItsHost(t *testing.T) {
	server := newServer(t, reply)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	directory := t.TempDir()
	write := func(name string, content []byte) {
		if err := os.WriteFile(filepath.Join(directory, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	trust := func(certificate []byte) {
		write("ca.crt", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}))
	}
	open := func(url string) *Client {
		write("uri", []byte(url))
		client, err := FromBinding(directory, Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { client.Close() })
		return client
	}
	isTrusted := func(client *Client) bool {
		_, err := client.Call(t.Context(), "put", nil)
		if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); err != nil && !untrusted {
			t.Fatal(err)
		}
		awaitState(t, client, "an idle session", func(d *dispatcher) bool { return d.batches == 0 })
		client.dispatcher.disconnect(0)
		return err == nil
	}
	public, private, _ := ed25519.GenerateKey(nil)
	other, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, private)
	if err != nil {
		t.Fatal(err)
	}
	trust(other)
	client := open(server.URL)
	for _, want := range []bool{false, true, false, true} {
		trust(map[bool][]byte{false: other, true: server.Certificate().Raw}[want])
		if isTrusted(client) != want {
			t.Errorf("trusted: %v", !want)
		}
	}
	if isTrusted(open(strings.Replace(server.URL, "127.0.0.1", "localhost", 1))) {
		t.Error("the certificate was accepted for another host")
	}
}

func TestACallIsRetriedOnlyWhileTheTokenIsMissing(t *testing.T) {
	server := httptest.NewServer(nil)
	defer server.Close()
	attempts := 0
	client, err := New(server.URL, Options{Token: func() (string, error) {
		if attempts++; attempts < 3 {
			return TokenFile(filepath.Join(t.TempDir(), "token"))()
		}
		return "", os.ErrPermission
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	_, err = client.Call(t.Context(), "put", nil)
	if !errors.Is(err, os.ErrPermission) || errors.Is(err, ErrUnknownOutcome) || attempts != 3 {
		t.Errorf("after %d attempts: %v", attempts, err)
	}
}

func TestADirectoryWithoutAURLIsNoBinding(t *testing.T) {
	if _, err := FromBinding(t.TempDir(), Options{}); !errors.Is(err, os.ErrNotExist) {
		t.Error(err)
	}
}
