package web

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web/internal/presence"
)

// maxPresent limits the rows that are read of one place.
const maxPresent = 10_000

// visitors connects pages, the hub and the tracker. It implements viewserver.Visitors and hub.Presence, and is the source
// of the query of presence.
type visitors struct {
	live    *Live
	store   store.Presence
	tracker *presence.Tracker
}

// newVisitors adds the query of presence to the runtime.
func newVisitors(l *Live) (*visitors, error) {
	v := &visitors{live: l, store: l.rt.Presence(), tracker: presence.New(l.rt.Presence(), l.log)}
	return v, l.rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{viewserver.Views.PresenceQuery()}, Source: v})
}

// IsPlace implements hub.Presence.
func (v *visitors) IsPlace(a actors.Address) bool {
	return a.Type == viewserver.Views.PresenceQuery().Definition().Name
}

// Enter implements hub.Presence. It passes on only what every database accepts, because one refused row would fail the writes of
// all people. Users choose names and pictures, so those are no reason to leave a person out.
func (v *visitors) Enter(ctx context.Context, at actors.Address) (hub.Stay, error) {
	who := v.live.cfg.Person(ctx)
	if who.ID == "" {
		return nil, nil
	}
	if err := untyped.CheckKey("the ID of web.Config.Person", who.ID); err != nil {
		return nil, err
	}
	row := store.Present{Person: who.ID, Name: storable(who.Name, store.MaxPersonNameBytes)}
	if err := json.Unmarshal([]byte(at.ID), &row.Place); err != nil {
		return nil, fmt.Errorf("decode a place: %w", err)
	}
	if storable(who.Picture, store.MaxPictureBytes) == who.Picture {
		row.Picture = who.Picture
	}
	return v.tracker.Enter(row), nil
}

// storable returns up to limit bytes of a text, without NUL and invalid UTF-8.
func storable(text string, limit int) string {
	return strings.ReplaceAll(strings.ToValidUTF8(text[:min(len(text), limit)], ""), "\x00", "")
}

// PersonID implements viewserver.Visitors.
func (v *visitors) PersonID(ctx context.Context) string {
	if id := v.live.cfg.Person(ctx).ID; actors.CheckID(id) == nil {
		return id
	}
	return ""
}

// MayFollow implements viewserver.Visitors.
func (v *visitors) MayFollow(ctx context.Context, place actors.Address) bool {
	return v.live.hub.MayFollow(ctx, place)
}

// People returns who is at a place, and asks no policy. A person with pages in several processes is listed once (P1).
func (v *visitors) People(ctx context.Context, place views.Place) ([]views.Person, error) {
	rows, err := v.store.ReadPresence(ctx, string(place), maxPresent)
	if err != nil {
		return nil, err
	}
	var people []views.Person
	for i, r := range rows {
		if i == 0 || r.Person != rows[i-1].Person {
			people = append(people, views.Person{ID: r.Person, Name: r.Name, Picture: r.Picture})
		}
		last := &people[len(people)-1]
		last.Doing = cmp.Or(last.Doing, r.Doing)
	}
	slices.SortFunc(people, func(a, b views.Person) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), strings.Compare(a.ID, b.ID))
	})
	return people, nil
}
