package main

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/centrifugal/centrifuge"
)

// stall is how long a client may take nothing: as long as our hub lets it, where the default is a second, which busy
// processors alone can make it.
const stall = 10 * time.Second

// centrifugeSettings are the settings in which the nodes differ.
type centrifugeSettings struct {
	node       centrifuge.Config
	socket     centrifuge.WebsocketConfig
	connection centrifuge.ConnectReply
}

// tunedCentrifuge has the settings that centrifuge documents for many idle connections, and for channels with many publications.
var tunedCentrifuge = centrifugeSettings{
	node: centrifuge.Config{GetChannelBatchConfig: func(channel string) centrifuge.ChannelBatchConfig {
		if channel != pageMany {
			return centrifuge.ChannelBatchConfig{}
		}
		return centrifuge.ChannelBatchConfig{MaxSize: targets, MaxDelay: time.Second} // a whole burst is written at once
	}},
	socket:     centrifuge.WebsocketConfig{ReadBufferSize: 512, UseWriteBufferPool: true, ProcessCommandsOffReadLoop: true},
	connection: centrifuge.ConnectReply{WriteDelay: time.Millisecond, WriteWithTimer: true, MaxMessagesInFrame: -1, ReplyWithoutQueue: true},
}

// serve runs a node with its WebSocket handler. It adds deltas, compression and the longer write timeout to the settings. Each page is
// a channel, and the answer to a subscribe has what the page shows.
func (s centrifugeSettings) serve(_ context.Context, ln net.Listener) (func(string, int) error, error) {
	s.node.GetChannelMediumOptions = func(string) centrifuge.ChannelMediumOptions {
		return centrifuge.ChannelMediumOptions{KeepLatestPublication: true} // the base of deltas in a channel without history
	}
	s.socket.WriteTimeout = stall
	// Only the client that counts bytes offers compression. The level and the size are those of our hub.
	s.socket.Compression, s.socket.CompressionLevel, s.socket.CompressionMinSize = true, flate.BestSpeed, 400
	s.connection.Credentials = &centrifuge.Credentials{}
	node, err := centrifuge.New(s.node)
	if err != nil {
		return nil, err
	}
	var mu sync.Mutex
	shown := map[string][]byte{pageOne: []byte("null"), pageMany: []byte("null")}
	node.OnConnecting(func(context.Context, centrifuge.ConnectEvent) (centrifuge.ConnectReply, error) {
		return s.connection, nil
	})
	node.OnConnect(func(client *centrifuge.Client) {
		client.OnSubscribe(func(e centrifuge.SubscribeEvent, answer centrifuge.SubscribeCallback) {
			mu.Lock()
			data := shown[e.Channel]
			mu.Unlock()
			answer(centrifuge.SubscribeReply{Options: centrifuge.SubscribeOptions{
				Data: data, AllowedDeltaTypes: []centrifuge.DeltaType{centrifuge.DeltaTypeFossil},
			}}, nil)
		})
	})
	if err := node.Run(); err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("/connection/websocket", centrifuge.NewWebsocketHandler(node, s.socket))
	go func() {
		fmt.Fprintln(os.Stderr, "centrifuge:", http.Serve(ln, mux))
		os.Exit(1)
	}()
	n := 0
	return func(page string, size int) error {
		n++
		all := make([]json.RawMessage, pushed(page))
		for k := range all {
			all[k] = asJSON(fragment(k, n, size))
		}
		if page == pageNumber {
			all[0] = asJSON(oneNumber(n, size))
		}
		current, err := json.Marshal(all)
		if err != nil {
			return err
		}
		mu.Lock()
		shown[page] = current
		mu.Unlock()
		for _, data := range all {
			if _, err := node.Publish(page, data, centrifuge.WithDelta(true)); err != nil {
				return err
			}
		}
		return nil
	}, nil
}

// asJSON is HTML as a JSON string that is not longer than it must be.
func asJSON(html string) json.RawMessage {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.Encode(html) // a string cannot fail
	return bytes.TrimSpace(b.Bytes())
}

// subscribeCentrifuge returns one frame that connects and subscribes to a channel.
func subscribeCentrifuge(channel string, differences bool) []byte {
	delta := ""
	if differences {
		delta = `,"delta":"fossil"`
	}
	return fmt.Appendf(nil, "{\"id\":1,\"connect\":{}}\n{\"id\":2,\"subscribe\":{\"channel\":%q%s}}", channel, delta)
}

// openCentrifuge subscribes to the page's channel.
func openCentrifuge(addr, page string, differences bool) (opening, error) {
	return opening{
		request: upgrade(addr, "/connection/websocket", ""),
		status:  "HTTP/1.1 101",
		then:    masked(subscribeCentrifuge(page, differences)),
		parser:  func() parser { return &frames{} },
		means: func(line string) meaning {
			switch {
			case strings.HasPrefix(line, `{"push"`):
				return meaning{event: true}
			case strings.Contains(line, `"error"`):
				return meaning{failed: "refused: " + line}
			case strings.HasPrefix(line, `{"id":2`):
				return meaning{current: true}
			case line == "{}":
				return meaning{answer: masked([]byte("{}"))}
			}
			return meaning{}
		},
	}, nil
}
