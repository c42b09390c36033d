//go:build packaged

package main

import (
	"fmt"
	"os"
	"path/filepath"

	"dedalus.dev/testcluster/sandbox"
	"golang.org/x/sys/unix"
)

// packagedFolder lies beside this binary; "cluster build" fills it.
const packagedFolder = "kubernetes"

// runKubernetes replaces this process by one of kubernetesPrograms.
func runKubernetes(name string) {
	exe, err := os.Executable()
	if err == nil {
		err = unix.Exec(filepath.Join(filepath.Dir(exe), packagedFolder, name), os.Args, os.Environ())
	}
	fmt.Fprintf(os.Stderr, "tc: %s does not start: %v\n", name, err)
	os.Exit(1)
}

// kubernetesBinds is what a sandbox must show beside the binary for runKubernetes.
func kubernetesBinds(exe string) []sandbox.Bind {
	return []sandbox.Bind{{From: filepath.Join(filepath.Dir(exe), packagedFolder), To: "/tc/bin/" + packagedFolder, RO: true}}
}
