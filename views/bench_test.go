package views_test

import (
	"fmt"
	"io"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func cartOf(n int) (*store, []string) {
	c := Cart{Lines: map[string]int{}, Status: "open"}
	var catalogue []string
	for i := range n {
		sku := fmt.Sprintf("sku-%05d", i)
		c.Lines[sku] = i
		catalogue = append(catalogue, sku)
	}
	return carts("a", c), catalogue
}

func BenchmarkPage(b *testing.B) {
	s, catalogue := cartOf(200)
	p := page(b, s)
	for b.Loop() {
		if err := CartPage(Carts.Ref("a"), catalogue...).Render(viewserver.Views.WithPage(b.Context(), p), io.Discard); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkPushOneOf200KeyedComponents(b *testing.B) {
	s, _ := cartOf(200)
	r := pusher(b, s)
	q := wire.RenderRequest{
		Actor: actors.Address{Type: "cart", ID: "a"}, Snapshot: s.snapshot("cart", "a"),
		Target: wire.Target{Component: "line", Key: "sku-7", Params: []byte(`{"sku":"sku-7"}`)},
	}
	for b.Loop() {
		if _, err := r.Render(b.Context(), q); err != nil {
			b.Fatal(err)
		}
	}
}

// One of 10,000 items changes before each push.
func BenchmarkPushListOf10000(b *testing.B) {
	s, _ := cartOf(10_000)
	r := pusher(b, s)
	var snapshots [2]actors.Snapshot
	for i := range snapshots {
		s.bump = int64(i)
		s.states[actors.Address{Type: "cart", ID: "a"}].(Cart).Lines["sku-05000"] = i
		snapshots[i] = s.snapshot("cart", "a")
	}
	q := wire.RenderRequest{Actor: actors.Address{Type: "cart", ID: "a"}, Target: wire.Target{Component: "our_rows"}}
	for i := 0; b.Loop(); i++ {
		q.Snapshot = snapshots[i%2]
		if _, err := r.Render(b.Context(), q); err != nil {
			b.Fatal(err)
		}
	}
}
