package runtime_test

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// parcel is a state as the first build knows it. The second build has no Note, and has Tags.
type parcel struct {
	Count int    `json:"count"`
	Note  string `json:"note"`
}

type taggedParcel struct {
	Count int            `json:"count"`
	Tags  map[string]int `json:"tags"`
}

func defineParcels() (*actors.Type[parcel], *actors.MessageType[parcel, string, int]) {
	typ := actors.Define("parcel", func() parcel { return parcel{Note: "fragile"} })
	add := actors.Message[string, int](typ, "add")
	add.Handle(func(p *parcel, _ *actors.Turn[parcel], note string) (int, error) {
		p.Count++
		p.Note = note
		return p.Count, nil
	})
	return typ, add
}

func defineTaggedParcels() (*actors.Type[taggedParcel], *actors.MessageType[taggedParcel, string, int]) {
	typ := actors.Define("parcel", func() taggedParcel { return taggedParcel{Tags: map[string]int{"new": 1}} })
	add := actors.Message[string, int](typ, "add")
	add.Handle(func(p *taggedParcel, _ *actors.Turn[taggedParcel], tag string) (int, error) {
		switch tag {
		case "error":
			p.Tags[tag], p.Count = 1, 0
			return 0, actors.Permanent(errors.New("no"))
		case "rejection":
			p.Tags[tag], p.Count = 1, 0
			return 0, actors.Reject("no", "")
		case "nothing":
			return p.Count, nil
		}
		p.Count++
		p.Tags[tag]++
		return p.Count, nil
	})
	return typ, add
}

// Two builds take turns on one actor while a deployment lasts. Each has a field that the other does not know.
func TestG29_OldAndNewBuildKeepEachOthersFields(t *testing.T) {
	for _, d := range databases {
		inTimeOn(t, d, func(t *testing.T) {
			oldType, addOld := defineParcels()
			newType, addNew := defineTaggedParcels()
			db := openStore(t)
			older, newer := idle(t, db, config(oldType)), idle(t, db, config(newType))
			want := taggedParcel{Tags: map[string]int{"new": 1}}
			for i := range 3 {
				note := fmt.Sprint("note ", i)
				if n, err := addOld.Ask(t.Context(), older, oldType.Ref("a"), note); err != nil || n != 2*i+1 {
					t.Fatalf("the old build answers %d, %v; want %d", n, err, 2*i+1)
				}
				want.Count = 2*i + 1
				if got, err := newType.Ref("a").Snapshot(t.Context(), newer); err != nil || got.Count != want.Count || !maps.Equal(got.Tags, want.Tags) {
					t.Errorf("after a turn of the old build the new one reads %+v, %v; want %+v", got, err, want)
				}
				want.Tags["tag"]++
				if n, err := addNew.Ask(t.Context(), newer, newType.Ref("a"), "tag"); err != nil || n != 2*i+2 {
					t.Fatalf("the new build answers %d, %v; want %d", n, err, 2*i+2)
				}
				if got, err := oldType.Ref("a").Snapshot(t.Context(), older); err != nil || got != (parcel{2*i + 2, note}) {
					t.Errorf("after a turn of the new build the old one reads %+v, %v; want %+v", got, err, parcel{2*i + 2, note})
				}
			}
		})
	}
}

// storedState returns the text of an actor's state and its revision.
func storedState(t *testing.T, db store.Store, typ, id string) (state string, revision int64) {
	t.Helper()
	snap, err := store.ReadSnapshot(t.Context(), db, actors.Address{Type: typ, ID: id})
	if err != nil {
		t.Fatal(err)
	}
	return string(snap.State), snap.Revision
}

// Fields that only another build knows are no change of this build's state, and no turn of it can lose them.
func TestG29_FieldsOfAnotherBuildSurviveEveryTurn(t *testing.T) {
	inTime(t, func(t *testing.T) {
		oldType, addOld := defineParcels()
		newType, addNew := defineTaggedParcels()
		count := actors.Query(newType, "count", func(p taggedParcel) int { return p.Count })
		db := openStore(t)
		if _, err := addOld.Ask(t.Context(), idle(t, db, config(oldType)), oldType.Ref("a"), "keep"); err != nil {
			t.Fatal(err)
		}
		rt := start(t, db, config(newType)) // keeps the activation from turn to turn
		ref := newType.Ref("a")
		add := func(tag string) error {
			_, err := addNew.Ask(t.Context(), rt, ref, tag)
			return err
		}
		expect := func(after, state string, revision int64) {
			t.Helper()
			if got, at := storedState(t, db, "parcel", "a"); got != state || at != revision {
				t.Errorf("after %s the state is %s of revision %d, want %s of %d", after, got, at, state, revision)
			}
		}
		if err := add("x"); err != nil {
			t.Fatal(err)
		}
		expect("a turn", `{"count":2,"tags":{"new":1,"x":1},"note":"keep"}`, 2)
		if n, err := count.Ask(t.Context(), rt, ref); err != nil || n != 2 {
			t.Errorf("a query answers %d, %v; want 2", n, err)
		}
		if err := add("nothing"); err != nil {
			t.Fatal(err)
		}
		as[*actors.MessageFailed](t, add("error"))
		as[*actors.Rejected](t, add("rejection"))
		expect("turns that change nothing", `{"count":2,"tags":{"new":1,"x":1},"note":"keep"}`, 2)
		if err := add("y"); err != nil {
			t.Fatal(err)
		}
		expect("another turn", `{"count":3,"tags":{"new":1,"x":1,"y":1},"note":"keep"}`, 7)
	})
}

// What a turn saw in a new field stays there, even if a fresh state has another value each time.
func TestG29_FreshValueOfANewFieldIsStoredByTheNextCommit(t *testing.T) {
	inTime(t, func(t *testing.T) {
		type labelled struct {
			Count int    `json:"count"`
			Label string `json:"label"`
		}
		oldType, addOld := defineParcels()
		labels := 0
		newType := actors.Define("parcel", func() labelled { labels++; return labelled{Label: fmt.Sprint("label ", labels)} })
		read := actors.Message[string, string](newType, "read")
		read.Handle(func(p *labelled, _ *actors.Turn[labelled], how string) (string, error) {
			if how == "rejected" {
				return "", actors.Reject("no", p.Label)
			}
			return p.Label, nil
		})
		db := openStore(t)
		if _, err := addOld.Ask(t.Context(), idle(t, db, config(oldType)), oldType.Ref("a"), "keep"); err != nil {
			t.Fatal(err)
		}
		rt := start(t, db, config(newType))
		_, err := read.Ask(t.Context(), rt, newType.Ref("a"), "rejected")
		label := as[*actors.Rejected](t, err).Message
		if got, err := read.Ask(t.Context(), rt, newType.Ref("a"), ""); err != nil || got != label {
			t.Errorf("the next turn sees %q, %v; want %q", got, err, label)
		}
		want := `{"count":1,"label":"` + label + `","note":"keep"}`
		if state, revision := storedState(t, db, "parcel", "a"); state != want || revision != 3 {
			t.Errorf("the state is %s of revision %d, want %s of 3", state, revision, want)
		}
	})
}

func TestG29_FieldsOfAnotherBuildCountForTheLimit(t *testing.T) {
	inTime(t, func(t *testing.T) {
		oldType, addOld := defineParcels()
		newType, addNew := defineTaggedParcels()
		db := openStore(t)
		if _, err := addOld.Ask(t.Context(), idle(t, db, config(oldType)), oldType.Ref("a"), strings.Repeat("x", 400)); err != nil {
			t.Fatal(err)
		}
		cfg := config(newType)
		cfg.StateBytes = 500
		rt := start(t, db, cfg)
		if _, err := addNew.Ask(t.Context(), rt, newType.Ref("a"), "short"); err != nil {
			t.Errorf("a state of less than 500 bytes: %v", err)
		}
		_, err := addNew.Ask(t.Context(), rt, newType.Ref("a"), strings.Repeat("y", 100))
		if failed := as[*actors.MessageFailed](t, err); failed.Kind != "*actors.TooLarge" || failed.Attempts != 1 {
			t.Errorf("a state of more than 500 bytes fails with %+v, want a *TooLarge at the first attempt", failed)
		}
		if _, err := addNew.Ask(t.Context(), rt, newType.Ref("a"), "short"); err != nil {
			t.Errorf("the next turn: %v", err)
		}
	})
}
