package app

import (
	"context"
	"encoding/json"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// What format 2 can store with migration 3: the keys of writes.

// Write returns a write whose digest and result show its input. All of them have the same key.
func Write(input string) store.RowsWrite {
	return store.RowsWrite{Key: "the key", Digest: input, Keep: Century, Write: func(context.Context, any, actors.Tx) (json.RawMessage, error) {
		return json.Marshal(input + " by Zoë")
	}}
}
