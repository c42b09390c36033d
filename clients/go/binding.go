package dedalus

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// FromBinding returns a client for the protocol whose binding is in a directory. It reads the token
// again for each batch, and the CAs for each connection. Options.Token replaces the first file,
// and Options.TLS or Options.CAFile replaces the second.
func FromBinding(directory string, options Options) (*Client, error) {
	text, err := os.ReadFile(filepath.Join(directory, "uri"))
	if err != nil {
		return nil, fmt.Errorf("dedalus: the directory is no binding, or its protocol has stopped: %w", err)
	}
	address := strings.TrimSpace(string(text))
	if token := filepath.Join(directory, "token"); options.Token == nil && exists(token) {
		options.Token = TokenFile(token)
	}
	authorities := filepath.Join(directory, "ca.crt")
	if strings.HasPrefix(address, "https:") && options.TLS == nil && options.CAFile == "" && exists(authorities) {
		options.CAFile = authorities
	}
	return New(address, options)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
