// Package writeclient carries the runtime in the context of a transaction that it has begun, so that package table can give it to the
// function that sees a write. In the other direction, it carries the notes of package table to the answer of a submit.
package writeclient

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

type key struct{}

// With returns the context for the function of a transaction.
func With(ctx context.Context, c actors.Client) context.Context {
	return context.WithValue(ctx, key{}, c)
}

// Of returns the client in a context. Without one, it returns a client whose calls fail with an error that names the fix.
func Of(ctx context.Context) actors.Client {
	if c, ok := ctx.Value(key{}).(actors.Client); ok {
		return c
	}
	return missing{}
}

// ForHook is Of for a function of OnWrite. The write has passed its rule, so the calls are the server's own.
func ForHook(ctx context.Context) actors.Client { return server{Of(ctx)} }

type server struct{ actors.Client }

type hopsKey struct{}

func fromHook(ctx context.Context) context.Context {
	hops := 1
	if action := untyped.AttemptIn(ctx); action != nil {
		hops += action.Hops
	}
	return context.WithValue(actors.AsServer(ctx), hopsKey{}, hops)
}

// Hops returns sender.Sender.Hops for a message that is sent with ctx.
func Hops(ctx context.Context) int {
	hops, _ := ctx.Value(hopsKey{}).(int)
	return hops
}

func (c server) TellCall(ctx context.Context, call actors.Call) (actors.MessageRef, error) {
	return c.Client.TellCall(fromHook(ctx), call)
}

func (c server) TellManyCall(ctx context.Context, calls []actors.Call) ([]actors.Told, error) {
	return c.Client.TellManyCall(fromHook(ctx), calls)
}

func (c server) DestroyCall(ctx context.Context, typ, id string) (bool, error) {
	return c.Client.DestroyCall(actors.AsServer(ctx), typ, id)
}

var errMissing = errors.New("no job or message can commit with this transaction: begin it with web.Write or Runtime.WriteRows, and pass on the context that they give")

// missing implements actors.Client.
type missing struct{}

func (missing) AskCall(context.Context, actors.Call) (json.RawMessage, error) { return nil, errMissing }

func (missing) TellCall(context.Context, actors.Call) (actors.MessageRef, error) {
	return actors.MessageRef{}, errMissing
}

func (missing) TellManyCall(context.Context, []actors.Call) ([]actors.Told, error) {
	return nil, errMissing
}

func (missing) TellTxCall(context.Context, actors.Tx, actors.Call) (actors.MessageRef, error) {
	return actors.MessageRef{}, errMissing
}

func (missing) WaitCall(context.Context, actors.MessageRef) (json.RawMessage, error) {
	return nil, errMissing
}

func (missing) ResultCall(context.Context, string, string, string) (json.RawMessage, error) {
	return nil, errMissing
}

func (missing) ReadCall(context.Context, string, string) (actors.Snapshot, error) {
	return actors.Snapshot{}, errMissing
}

func (missing) DestroyCall(context.Context, string, string) (bool, error) { return false, errMissing }
