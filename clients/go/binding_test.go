package dedalus

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

func TestABindingTrustsOnlyItsCurrentCAsAndItsHost(t *testing.T) {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	state := tls.ConnectionState{PeerCertificates: []*x509.Certificate{server.Certificate()}}
	file := filepath.Join(t.TempDir(), "ca.crt")
	trusted := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	verify := verifyWith(file, "127.0.0.1")

	for _, content := range [][]byte{nil, trusted, nil, trusted} {
		if err := os.WriteFile(file, content, 0o600); err != nil {
			t.Fatal(err)
		}
		err := verify(state)
		if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted != (content == nil) {
			t.Errorf("with %d bytes of CAs: %v", len(content), err)
		}
	}
	if verifyWith(file, "other.test")(state) == nil {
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
