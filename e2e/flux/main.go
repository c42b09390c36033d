// Command flux applies a manifest with Flux's library, waits until its objects are healthy, and prints what
// it did and what a second run would change.
//
// Usage: flux KUBECONFIG MANIFEST
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "flux:", err)
		os.Exit(1)
	}
}

func connect(kubeconfig string) (*ssa.ResourceManager, error) {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, err
	}
	api, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	poller := polling.NewStatusPoller(api, api.RESTMapper(), polling.Options{})
	return ssa.NewResourceManager(api, poller, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"}), nil
}

func run(ctx context.Context, arguments []string) error {
	if len(arguments) != 2 {
		return errors.New("expected a kubeconfig and a manifest")
	}
	manager, err := connect(arguments[0])
	if err != nil {
		return err
	}
	manifest, err := os.ReadFile(arguments[1])
	if err != nil {
		return err
	}
	objects, err := utils.ReadObjects(bytes.NewReader(manifest))
	if err != nil {
		return err
	}
	manager.SetOwnerLabels(objects, "services", "flux-system")
	changes, err := manager.ApplyAllStaged(ctx, objects, ssa.DefaultApplyOptions())
	if err != nil {
		return err
	}
	wait := ssa.WaitOptions{Interval: 500 * time.Millisecond, Timeout: 5 * time.Minute, FailFast: true}
	if err := manager.WaitForSet(changes.ToObjMetadataSet(), wait); err != nil {
		return err
	}
	fmt.Println(changes)
	for _, object := range objects {
		drift, _, _, err := manager.Diff(ctx, object, ssa.DefaultDiffOptions())
		if err != nil {
			return err
		}
		fmt.Println(drift)
	}
	return nil
}
