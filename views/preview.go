package views

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Previewed is a component that Preview has rendered.
type Previewed struct {
	Name string
	HTML string
	Err  error // if it failed or panicked
}

// Preview renders the components of an actor from any state, sorted by name, for tools that show earlier states. It leaves out those that need
// a viewer or a key. It asks no policy, and the HTML has no tokens, so it does not stay current. Its language is that of the page around ctx.
func Preview(ctx context.Context, def *actors.Definition, id string, snapshot actors.Snapshot) ([]Previewed, error) {
	state, err := decodeState(def, snapshot)
	if err != nil {
		return nil, err
	}
	registered.mu.RLock()
	components := maps.Clone(registered.byType[def])
	registered.mu.RUnlock()
	var page Page
	if around := frameOf(ctx).page; around != nil {
		page.Language, page.Translate = around.Language, around.Translate
	}
	var list []Previewed
	for _, name := range slices.Sorted(maps.Keys(components)) {
		c := components[name]
		if c.parameters != nil || c.audience != wire.AllViewers {
			continue
		}
		s := &scope{actor: actors.Address{Type: def.Name, ID: id}, def: def, state: state}
		var html strings.Builder
		err := render(frame{page: &rendering{Page: page, pushed: true}, scope: s, shared: &operations{}}.in(ctx), c, &html)
		list = append(list, Previewed{name, html.String(), err})
	}
	return list, nil
}
