// A broadcast for the start of `netsplit init --language go`. It resends until a peer confirms.
package main

import (
	"os"
	"slices"
	"sync"
	"time"
)

// The linker or an argument can plant a bug. With "gives-up", a node stops after three attempts.
// With "trusts", it stops after seven attempts during which it heard from the peer. Few runs show that.
var bug string

func main() {
	if len(os.Args) > 1 {
		bug = os.Args[1]
	}
	node := NewNode()
	attemptsMax := 3
	if bug == "trusts" {
		attemptsMax = 7
	}
	var lock sync.Mutex
	values := []any{}
	confirmed := map[[2]any]bool{}
	heard := map[string]int{}
	locked := func(kind string, handler func(Message)) {
		node.Handle(kind, func(msg Message) {
			lock.Lock()
			defer lock.Unlock()
			heard[msg.Src]++
			handler(msg)
		})
	}
	spread := func(peer string, value any) {
		for attempts := 0; attempts < attemptsMax; {
			lock.Lock()
			isDone, heardBefore := confirmed[[2]any{peer, value}], heard[peer]
			lock.Unlock()
			if isDone {
				return
			}
			node.Send(peer, Body{"type": "copy", "value": value})
			time.Sleep(400 * time.Millisecond)
			lock.Lock()
			if bug == "gives-up" || bug == "trusts" && heard[peer] > heardBefore {
				attempts++
			}
			lock.Unlock()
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
