// Prints the stored text until the file "stop" exists.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	dedalus "dedalus.dev/client"
)

func main() {
	client, err := dedalus.FromBinding(os.Args[1], dedalus.Options{})
	if err != nil {
		log.Fatal(err)
	}
	for _, missing := os.Stat("stop"); missing != nil; _, missing = os.Stat("stop") {
		reply, err := client.Call(context.Background(), "note", map[string]string{"name": "a", "text": ""})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s\n", reply.Fields)
		time.Sleep(time.Second)
	}
}
