package views

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Preview renders the shared components of an actor from any state.
func (engine) Preview(ctx context.Context, def *actors.Definition, id string, snapshot actors.Snapshot) ([]viewserver.Previewed, error) {
	state, err := decodeState(def, snapshot)
	if err != nil {
		return nil, err
	}
	registered.mu.RLock()
	components := maps.Clone(registered.byType[def])
	registered.mu.RUnlock()
	var page viewserver.Page
	if around := frameOf(ctx).page; around != nil {
		page.Language, page.Translate = around.Language, around.Translate
	}
	var list []viewserver.Previewed
	for _, name := range slices.Sorted(maps.Keys(components)) {
		c := components[name]
		if c.parameters != nil || c.audience != wire.AllViewers {
			continue
		}
		s := &scope{actor: actors.Address{Type: def.Name, ID: id}, def: def, state: state}
		var html strings.Builder
		err := render(frame{page: &rendering{Page: page, pushed: true}, scope: s, shared: &operations{}}.in(ctx), c, &html)
		list = append(list, viewserver.Previewed{Name: name, HTML: html.String(), Err: err})
	}
	return list, nil
}
