package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

// BenchmarkSubscribe measures what the hub does first for each page that reconnects: it parses the subscribe and decrypts the tokens.
func BenchmarkSubscribe(b *testing.B) {
	for _, size := range []struct{ scopes, targets int }{{1, 1}, {1, 50}, {49, 1}} {
		b.Run(fmt.Sprintf("scopes=%d/targets=%d", size.scopes, size.targets), func(b *testing.B) {
			s, err := NewSealer([][]byte{bytes.Repeat([]byte("k"), MinKeyBytes)}, 0)
			if err != nil {
				b.Fatal(err)
			}
			c := Command{Type: "sub", Number: 1, Lists: true}
			for i := range size.scopes {
				t := Token{Actor: actors.Address{Type: "cart", ID: fmt.Sprint(i)}}
				for j := range size.targets {
					t.Targets = append(t.Targets, Target{Component: "line", Key: fmt.Sprint(j), Params: json.RawMessage(fmt.Sprintf(`{"K":%d}`, j))})
				}
				text, err := s.Seal(t)
				if err != nil {
					b.Fatal(err)
				}
				c.Scopes = append(c.Scopes, Subscribe{Scope: fmt.Sprint("s", i), Token: text, Version: "0123456789abcdef"})
			}
			frame, err := json.Marshal(c)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			for b.Loop() {
				c, err := ParseCommand(frame)
				if err != nil {
					b.Fatal(err)
				}
				for _, scope := range c.Scopes {
					if _, err := s.Open(scope.Token); err != nil {
						b.Fatal(err)
					}
				}
			}
		})
	}
}
