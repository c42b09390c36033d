package main

import (
	_ "embed"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

//go:embed addons.yaml
var addonsYAML string

func (c *cluster) applyAddons() error {
	exe, err := os.Executable()
	if err != nil {
		return err
	}
	cmd := exec.Command(exe, "kubectl", "--kubeconfig", c.path("kubeconfig"), "apply", "--server-side", "--field-manager=testcluster", "-f", "-")
	cmd.Env = append(os.Environ(), "KUBECACHEDIR="+c.path("kubectl-cache")) // and not below $HOME
	// CoreDNS caches addresses and missing names for 30 seconds, as in older versions of kubeadm.
	seconds, cache := "30", "cache 30"
	if os.Getenv("TESTCLUSTER_DNS_CACHE") == "false" {
		seconds, cache = "1", ""
	}
	values := strings.NewReplacer("DNS_SERVICE_IP", dnsSvcIP, "DNS_SECONDS", seconds, "DNS_CACHE", cache)
	cmd.Stdin = strings.NewReader(values.Replace(addonsYAML))
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("addons: %w\n%s", err, out)
	}
	return nil
}

func pemKey(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: der})
}
