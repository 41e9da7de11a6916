package views_test

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// noPolls is a database in which no actor has stored state.
type noPolls struct{ onePoll }

func (noPolls) ReadCall(context.Context, string, string) (actors.Snapshot, error) {
	return actors.Snapshot{}, nil
}

// The page of a poll that was never created fails with an error that package web answers with status 404.
func ExampleExistingObject() {
	ctx := pageContext(noPolls{}, "/")
	err := views.ExistingObject(Polls.Ref("dinner")).Render(ctx, io.Discard) // @views.ExistingObject(poll) { … }
	fmt.Println(errors.Is(err, actors.ErrNotFound))
	// Output: true
}

// A page of many objects waits for the database once. In a template, this is:
//
//	@views.Preload(ids, Polls.Ref) {
//		for _, id := range ids {
//			@views.Object(Polls.Ref(id)) { … }
//		}
//	}
func ExamplePreload() {
	ids := []string{"breakfast", "lunch", "dinner"}
	var objects []templ.Component
	for _, id := range ids {
		objects = append(objects, views.Object(Polls.Ref(id)))
	}
	ctx := pageContext(onePoll{}, "/")
	fmt.Println(views.Preload(ids, Polls.Ref).Render(templ.WithChildren(ctx, templ.Join(objects...)), io.Discard))
	// Output:
	// one read of 3 polls
	// <nil>
}
