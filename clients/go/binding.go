package dedalus

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
)

// FromBinding returns a client for the protocol whose binding is in a directory. It reads the token
// again for each batch, and the CAs for each connection. Options.TLS and Options.Token, if set,
// replace those files.
func FromBinding(directory string, options Options) (*Client, error) {
	text, err := os.ReadFile(filepath.Join(directory, "uri"))
	if err != nil {
		return nil, fmt.Errorf("dedalus: the directory is no binding, or its protocol has stopped: %w", err)
	}
	address := strings.TrimSpace(string(text))
	if token := filepath.Join(directory, "token"); options.Token == nil && exists(token) {
		options.Token = TokenFile(token)
	}
	parsed, err := url.Parse(address)
	authorities := filepath.Join(directory, "ca.crt")
	if err == nil && parsed.Scheme == "https" && options.TLS == nil && exists(authorities) {
		// RootCAs cannot change, so VerifyConnection does all of the verification.
		options.TLS = &tls.Config{InsecureSkipVerify: true, VerifyConnection: verifyWith(authorities, parsed.Hostname())}
	}
	return New(address, options)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func verifyWith(authorities, host string) func(tls.ConnectionState) error {
	return func(state tls.ConnectionState) error {
		text, err := os.ReadFile(authorities)
		if err != nil {
			return err
		}
		options := x509.VerifyOptions{DNSName: host, Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
		options.Roots.AppendCertsFromPEM(text)
		for _, certificate := range state.PeerCertificates[1:] {
			options.Intermediates.AddCert(certificate)
		}
		if _, err := state.PeerCertificates[0].Verify(options); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: err}
		}
		return nil
	}
}
