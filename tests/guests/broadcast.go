// A broadcast for the start of `netsplit init --language go`. It resends until a peer confirms.
// With the argument "gives-up", it has a bug: it stops after three attempts.
package main

import (
	"os"
	"slices"
	"sync"
	"time"
)

func main() {
	node, givesUp := NewNode(), slices.Contains(os.Args, "gives-up")
	var lock sync.Mutex
	values := []any{}
	confirmed := map[[2]any]bool{}
	locked := func(kind string, handler func(Message)) {
		node.Handle(kind, func(msg Message) {
			lock.Lock()
			defer lock.Unlock()
			handler(msg)
		})
	}
	spread := func(peer string, value any) {
		for attempt := 0; attempt < 3 || !givesUp; attempt++ {
			lock.Lock()
			isDone := confirmed[[2]any{peer, value}]
			lock.Unlock()
			if isDone {
				return
			}
			node.Send(peer, Body{"type": "copy", "value": value})
			time.Sleep(400 * time.Millisecond)
		}
	}

	locked("topology", func(msg Message) { node.Reply(msg, Body{"type": "topology_ok"}) })
	locked("read", func(msg Message) { node.Reply(msg, Body{"type": "read_ok", "messages": values}) })
	locked("broadcast", func(msg Message) {
		values = append(values, msg.Body["message"])
		for _, peer := range node.IDs {
			if peer != node.ID {
				go spread(peer, msg.Body["message"])
			}
		}
		node.Reply(msg, Body{"type": "broadcast_ok"})
	})
	locked("copy", func(msg Message) {
		if !slices.Contains(values, msg.Body["value"]) {
			values = append(values, msg.Body["value"])
		}
		node.Send(msg.Src, Body{"type": "copied", "value": msg.Body["value"]})
	})
	locked("copied", func(msg Message) { confirmed[[2]any{msg.Src, msg.Body["value"]}] = true })
	node.Run()
}
