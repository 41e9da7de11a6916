package views

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Preload reads the actors of a list with one statement, and renders its content. The Objects in that content then need no read of their
// own. The function ref returns the actor of an item:
//
//	@views.Preload(skus, Stocks.Ref) {
//		for _, sku := range skus {
//			@views.Object(Stocks.Ref(sku)) { … }
//		}
//	}
//
// Preload writes no element, and grants no access: each Object still asks its Readers rule. Objects of other actors are read singly. For
// actors of several types, nest one Preload in another. Live queries cannot be preloaded.
//
//go:noinline
func Preload[T, S any](items []T, ref func(T) actors.Ref[S]) templ.Component {
	return preload(len(items), func(i int) (*actors.Definition, string, error) {
		r := ref(items[i])
		return r.Type().Definition(), r.ID(), r.Check()
	})
}

// preload returns a Preload of count items. The function refAt returns the reference of an item, and what its Check returns.
//
//go:noinline
func preload(count int, refAt func(i int) (def *actors.Definition, id string, refErr error)) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f := frameOf(ctx)
		switch {
		case f.page == nil:
			return errors.New("views.Preload on a page without the middleware: put live.Middleware of package web before its handler")
		case !hasChildren(ctx):
			return errors.New("views.Preload has no content: put the objects between its braces")
		case count > wire.MaxScopes:
			return tooManyObjects(count)
		}
		of := make([]actors.Address, 0, count)
		for i := range count {
			def, id, refErr := refAt(i)
			if def.LiveQuery != nil {
				return fmt.Errorf("views.Preload of the live query %s: write one query that returns all rows, and show them with a views.List", def.Name)
			}
			if refErr == nil { // otherwise its Object returns the error
				of = append(of, actors.Address{Type: def.Name, ID: id})
			}
		}
		snapshots, err := f.page.readMany(ctx, of)
		if err != nil {
			return fmt.Errorf("views.Preload: %w", err)
		}
		f.preloaded = &preloaded{snapshots, f.preloaded}
		return templ.GetChildren(ctx).Render(f.in(templ.ClearChildren(ctx)), w)
	})
}

// preloaded has the snapshots of a Preload, and of those around it.
type preloaded struct {
	snapshots map[actors.Address]actors.Snapshot
	outer     *preloaded
}

// readMany reads actors of one type. It returns no snapshots if the Reader would refuse to read one of them.
// Each Object then reads its own, and gets the Reader's error.
func (p *rendering) readMany(ctx context.Context, of []actors.Address) (map[actors.Address]actors.Snapshot, error) {
	if len(of) == 0 || p.Reader.Definition(of[0].Type) == nil || untyped.InTransaction(ctx) {
		return nil, nil
	}
	list, err := p.Reader.Snapshots(ctx, of)
	if err != nil {
		return nil, err
	}
	snapshots := make(map[actors.Address]actors.Snapshot, len(list))
	for i, snap := range list {
		snapshots[of[i]] = snap
	}
	return snapshots, nil
}

// read returns the snapshot for an Object, after it has asked the Query policy.
func (f *frame) read(ctx context.Context, def *actors.Definition, id string) (actors.Snapshot, error) {
	ctx = rule.AsVisitor(ctx)
	for p := f.preloaded; p != nil; p = p.outer {
		if snap, ok := p.snapshots[actors.Address{Type: def.Name, ID: id}]; ok {
			return snap, f.page.Reader.MayQuery(ctx, actors.Request{Type: def.Name, ID: id, Operation: actors.SnapshotOp})
		}
	}
	if def.LiveQuery == nil {
		if f.page.singleReads++; f.page.singleReads == manySingleReads && f.page.ManyReads != nil {
			f.page.ManyReads(f.page.route(), def.Name)
		}
	}
	return f.page.Reader.ReadCall(ctx, def.Name, id)
}

// manySingleReads is the number of reads for one page from which Page.ManyReads is called.
const manySingleReads = 10
