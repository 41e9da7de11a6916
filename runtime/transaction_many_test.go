package runtime_test

import (
	"context"
	"database/sql"
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

func TestTellManyInATransactionKeepsOrderAndKeys(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p, db := definePads(nil), openSales(t)
		rt := start(t, db, patient(p))
		var all []actors.Delivery[pad, string]
		wanted := map[string][]string{}
		for n := range 600 {
			id, line := fmt.Sprint("pad", n/2%3), fmt.Sprint(n/2%140)
			all = append(all, actors.Delivery[pad, string]{To: p.Ref(id), In: line, Options: []actors.CallOption{actors.IdempotencyKey(line)}})
			if n%2 == 0 {
				wanted[id] = append(wanted[id], line)
			}
		}
		for range 2 {
			err := writeRows(t.Context(), rt, func(ctx context.Context, _ *sql.Tx) error {
				told, err := p.write.TellMany(ctx, rt, all)
				for n, one := range told {
					if one.Err != nil || one.Message != told[n-n%2].Message {
						t.Errorf("message %d: %v", n, one)
						break
					}
				}
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		for id, lines := range wanted {
			p.ask(t, rt.Runtime, id, "last")
			p.expect(t, rt.Runtime, id, append(lines, "last")...)
		}
	})
}
