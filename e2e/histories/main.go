// Judges what clients saw of a store, whose keys are registers: reads a history as JSON lines, and
// prints Ok, or Illegal and the first key that no machine could have answered so. With the
// argument "versioned", the keys have versions, as in the library's store.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"
)

// What StoreOperation.java and VersionedOperation.java write.
type operation struct {
	Client    int
	Operation string
	Key       string
	Value     string
	Start     int64
	End       int64
	Answer    string
	Expected  int64
	Version   int64
}

// The state is what a get would be answered.
var register = porcupine.Model{
	Init: func() any { return "absent" },
	Step: func(state, input, output any) (bool, any) {
		asked := input.(operation)
		if asked.Operation == "put" {
			return output == "stored", "found " + asked.Value
		}
		return output == state, state
	},
}

// A key with a version. The version of an absent key is 0, and no version is given out twice.
type entry struct {
	value   string
	version int64
	highest int64
}

var versioned = porcupine.Model{
	Init: func() any { return entry{} },
	Step: func(state, input, _ any) (bool, any) {
		now, asked := state.(entry), input.(operation)
		switch {
		case asked.Operation == "get" && now.version == 0:
			return asked.Answer == "absent", now
		case asked.Operation == "get":
			return asked.Answer == "found" && asked.Value == now.value && asked.Version == now.version, now
		case strings.HasSuffix(asked.Operation, "_if") && asked.Expected != now.version:
			return asked.Answer == "conflict" && asked.Version == now.version, now
		case strings.HasPrefix(asked.Operation, "put"):
			return asked.Answer == "stored" && asked.Version > now.highest, entry{asked.Value, asked.Version, asked.Version}
		default:
			return asked.Answer == "deleted", entry{highest: now.highest}
		}
	},
}

func main() {
	model, known := register, map[string]bool{"put": true, "get": true}
	if len(os.Args) > 1 {
		if os.Args[1] != "versioned" {
			log.Fatalf("unknown model %q; the only argument is \"versioned\"", os.Args[1])
		}
		model, known["put_if"], known["delete"], known["delete_if"] = versioned, true, true, true
	}
	keys := map[string][]porcupine.Operation{}
	for lines := json.NewDecoder(os.Stdin); ; {
		var asked operation
		if err := lines.Decode(&asked); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			log.Fatal(err)
		}
		if !known[asked.Operation] {
			log.Fatalf("unknown operation: %+v", asked)
		}
		keys[asked.Key] = append(keys[asked.Key], porcupine.Operation{
			ClientId: asked.Client, Input: asked, Call: asked.Start, Output: asked.Answer, Return: asked.End,
		})
	}
	names := make([]string, 0, len(keys))
	for key := range keys {
		names = append(names, key)
	}
	sort.Strings(names)
	for _, key := range names { // one after the other: each takes memory with the square of its length
		if !porcupine.CheckOperations(model, keys[key]) {
			fmt.Println("Illegal", key)
			return
		}
	}
	fmt.Println("Ok")
}
