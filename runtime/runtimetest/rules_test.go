package runtimetest_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
)

type doorbell struct{ Rings int }

// bells is an actor type with a message that counts.
type bells struct {
	*actors.Type[doorbell]
	ring *actors.BareType[doorbell]
}

func defineBells(name string) bells {
	typ := actors.Define(name, func() doorbell { return doorbell{} })
	ring := actors.Bare(typ, "ring")
	ring.Handle(func(d *doorbell, _ *actors.Turn[doorbell]) error {
		d.Rings++
		return nil
	})
	return bells{typ, ring}
}

func allowID(context.Context, string) error { return nil }

func TestEachRuleRegistersItsType(t *testing.T) {
	b := defineBells("bell")
	rings := actors.Shared(b.Type, "rings", func(d doorbell) int { return d.Rings })
	wrapped := actors.Rules(b.Public())
	wrapped.Message = func(context.Context, actors.Request) error { return actors.ErrUnauthorized }
	for name, policy := range map[string]actors.Policy{
		"readers":    actors.Rules(b.Readers(allowID)),
		"destroyers": actors.Rules(b.Destroyers(allowID)),
		"senders":    actors.Rules(b.ring.Senders(allowID)),
		"value":      actors.Rules(rings.Readers(allowID)),
		"several":    actors.Rules(b.Public(), b.ring.Public(), actors.Otherwise(actors.Rules(b.Public()))),
		"nested":     actors.Rules(actors.Otherwise(actors.Rules(actors.Otherwise(actors.Rules(b.Public()))))),
		"wrapped":    wrapped,
	} {
		t.Run(name, func(t *testing.T) {
			rt := runtimetest.OpenConfig(t, runtime.Config{Policy: actors.Rules(actors.Otherwise(policy))})
			if err := b.ring.Ask(actors.AsServer(t.Context()), rt, b.Ref("front")); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestRuleOfAMessageAllowsNothingElse(t *testing.T) {
	b := defineBells("bell")
	rt := runtimetest.OpenConfig(t, runtime.Config{Policy: actors.Rules(b.ring.Public()), Logger: slog.New(slog.DiscardHandler)})
	if _, err := b.Ref("front").Snapshot(t.Context(), rt); !errors.Is(err, actors.ErrUnauthorized) {
		t.Errorf("reading the actor returns %v, want ErrUnauthorized", err)
	}
}

func TestListedTypeReplacesThatOfARule(t *testing.T) {
	ruled, listed := defineBells("bell"), defineBells("bell")
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{listed}, Policy: actors.Rules(ruled.Public())})
	if rt.Definition("bell") != listed.Definition() {
		t.Error("the runtime has the type of the rule")
	}
}

func TestRuleOfPresenceRegistersNoQuery(t *testing.T) {
	rt := runtimetest.OpenConfig(t, runtime.Config{Policy: actors.Rules(views.PlaceReaders(allowID))})
	if queries := rt.LiveQueries(); len(queries) > 0 {
		t.Errorf("the runtime has %v", queries)
	}
}

func TestGroupGivesItsSourceToAQueryWithARule(t *testing.T) {
	query := livequery.New("sourced", func(_ context.Context, source *int, _ struct{}) (int, error) { return *source, nil })
	rt := runtimetest.OpenConfig(t, runtime.Config{Policy: actors.Rules(query.Public())})
	if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: new(7)}); err != nil {
		t.Fatal(err)
	}
	if got, err := query.With(struct{}{}).Snapshot(t.Context(), rt); got != 7 || err != nil {
		t.Errorf("the result is %v, %v, want 7", got, err)
	}
}

func TestEffectOfATypeWithOnlyARuleIsStaged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := defineBells("bell")
		chime := actors.Effect[string, string](b.Type, "chime")
		press := actors.Bare(b.Type, "press")
		press.Handle(func(_ *doorbell, t *actors.Turn[doorbell]) error {
			chime.Emit(t, "ding")
			return nil
		})
		rt := runtimetest.OpenConfig(t, runtime.Config{Policy: actors.Rules(press.Public())})
		if err := press.Ask(t.Context(), rt, b.Ref("front")); err != nil {
			t.Fatal(err)
		}
		if got := runtimetest.Staged(rt, chime).One(t).In; got != "ding" {
			t.Errorf("the staged effect has %q, want ding", got)
		}
	})
}

func TestOpenNamesMistakesInTypesOfRules(t *testing.T) {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	chiming := defineBells("bell")
	actors.Effect[string, string](chiming.Type, "chime")
	for want, policy := range map[string]actors.Policy{
		`"bell", which lacks an executor: if only other processes should run that type, leave its rules out`: actors.Rules(chiming.Public()),
		`two actor types are named "bell"`: actors.Rules(defineBells("bell").Public(), defineBells("bell").ring.Public()),
	} {
		if _, err := runtime.Open(t.Context(), db, runtime.Config{Policy: policy}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Open returns %v, want %q", err, want)
		}
	}
}
