package views_test

import (
	"context"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// pageContext stands for a server. It returns the context that the templates of the page at an address get from package web.
func pageContext(reader viewserver.Reader, address string) context.Context {
	sealer, err := wire.NewSealer(testKeys, 0)
	if err != nil {
		panic(err)
	}
	return viewserver.Views.WithPage(context.Background(), viewserver.Page{Reader: reader, Sealer: sealer, Address: address})
}

// submitted is what a server knows about a form that was sent.
type submitted = viewserver.Outcome

// onePoll is a database with one poll, whose policy allows everything.
type onePoll struct{}

func (onePoll) MayQuery(context.Context, actors.Request) error { return nil }

func (onePoll) Definition(string) *actors.Definition { return Polls.Definition() }

func (onePoll) ReadCall(context.Context, string, string) (actors.Snapshot, error) {
	return actors.Snapshot{Stamp: actors.Stamp{Instance: "i1", Revision: 2}, Version: 1, State: []byte(`{"votes":{"yes":3}}`)}, nil
}

func (onePoll) Snapshots(_ context.Context, of []actors.Address) ([]actors.Snapshot, error) {
	fmt.Println("one read of", len(of), "polls")
	return make([]actors.Snapshot, len(of)), nil
}
