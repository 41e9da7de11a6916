package storetest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// peopleAt returns rows for people at a place.
func peopleAt(place string, ids ...string) (rows []store.Present) {
	for _, id := range ids {
		rows = append(rows, store.Present{Place: place, Person: id})
	}
	return rows
}

func (w *world) writePresence(p store.PresenceWrite) (held bool) {
	w.Helper()
	held, err := w.WritePresence(w.ctx(), p)
	w.must(err)
	return held
}

// present returns the ids in the rows of a place.
func (w *world) present(place string) string {
	w.Helper()
	rows, err := w.ReadPresence(w.ctx(), place, 1000)
	w.must(err)
	var ids []string
	for _, r := range rows {
		ids = append(ids, r.Person)
	}
	return strings.Join(ids, ",")
}

var presenceTests = []test{
	{"P1/each_process_changes_only_its_own_rows", func(w *world) {
		first := store.PresenceWrite{Lease: "p", Begin: true, For: time.Hour, Set: slices.Concat(peopleAt("x", "b", "a ", "a", "A"), peopleAt("X", "a"))}
		want(w, "held", w.writePresence(first), true)
		want(w, "held when it is repeated", w.writePresence(first), true)
		w.writePresence(store.PresenceWrite{Lease: "q", Begin: true, For: time.Hour, Set: peopleAt("x", "a")})
		want(w, "ordered by bytes", w.present("x"), "A,a,a,a ,b")
		w.writePresence(store.PresenceWrite{Lease: "p", For: time.Hour, Remove: peopleAt("x", "a", "b", "missing")})
		want(w, "after some left", w.present("x"), "A,a,a ")
		want(w, "another place", w.present("X"), "a")

		id := strings.Repeat("x", actors.MaxIDBytes-4) + "😀"
		largest := store.Present{
			Place: id, Person: id, Doing: strings.Repeat("d", 32),
			Name: strings.Repeat("€", store.MaxPersonNameBytes/3), Picture: strings.Repeat("'", store.MaxPictureBytes),
		}
		w.writePresence(store.PresenceWrite{Lease: "p", For: time.Hour, Set: peopleAt(id, id, "z")})
		w.writePresence(store.PresenceWrite{Lease: "p", For: time.Hour, Set: []store.Present{largest}})
		rows, err := w.ReadPresence(w.ctx(), id, 1)
		w.must(err)
		want(w, "the first row, replaced", fmt.Sprint(rows), fmt.Sprint([]store.Present{largest}))
	}},
	{"P2/a_write_counts_a_change_of_its_places_only", func(w *world) {
		sum := func(place string) (sum int64) {
			counters, err := w.Counters(w.ctx(), w.CountersOf(store.PresenceTopic, place))
			w.must(err)
			for _, n := range counters.Sums {
				sum += n
			}
			return sum
		}
		w.writePresence(store.PresenceWrite{Lease: "p", Begin: true, For: time.Hour, Set: peopleAt("Café", "a")})
		arrived := sum("Café")
		want(w, "an arrival is counted", arrived > 0, true)
		w.writePresence(store.PresenceWrite{Lease: "p", For: time.Hour})
		want(w, "after a renewal", sum("Café"), arrived)
		w.writePresence(store.PresenceWrite{Lease: "p", For: time.Hour, Remove: peopleAt("Café", "a")})
		want(w, "a departure is counted", sum("Café") > arrived, true)
		want(w, "another place", sum("x"), 0)
	}},
	{"P3/rows_are_invisible_after_their_lease_and_swept_later", func(w *world) {
		sweeps := func(age time.Duration) (n int) {
			for ; n < 10; n++ {
				found, err := w.SweepPresence(w.ctx(), age, 2)
				if w.must(err); !found {
					break
				}
			}
			return n
		}
		w.writePresence(store.PresenceWrite{Lease: "ends", Begin: true, For: 9 * time.Hour, Set: peopleAt("x", "a", "b", "c")})
		w.writePresence(store.PresenceWrite{Lease: "holds", Begin: true, For: time.Hour, Set: peopleAt("x", "d")})
		want(w, "shortened", w.writePresence(store.PresenceWrite{Lease: "ends", For: time.Hour}), true)
		want(w, "renewed", w.writePresence(store.PresenceWrite{Lease: "holds", For: 9 * time.Hour}), true)
		w.advance(3 * time.Hour)
		late := store.PresenceWrite{Lease: "ends", For: time.Hour, Set: peopleAt("x", "e", "f")}
		want(w, "an expired lease is held", w.writePresence(late), false)
		want(w, "visible", w.present("x"), "d")
		want(w, "sweeps of older leases", sweeps(3*time.Hour), 0)
		want(w, "sweeps of three rows", sweeps(time.Hour), 2)
		want(w, "a deleted lease is held", w.writePresence(late), false)
		w.writePresence(store.PresenceWrite{Lease: "ends", Begin: true, For: time.Hour})
		want(w, "left", w.present("x"), "d")
	}},
	{"P1/processes_write_the_same_people_at_the_same_time", func(w *world) {
		var crowd []store.Present
		for i := range 250 {
			crowd = append(crowd, peopleAt(fmt.Sprint("place", i%50), fmt.Sprint(i))...)
		}
		var writers sync.WaitGroup
		for i, s := range []store.Store{w.Store, w.second(), w.second()} {
			writers.Go(func() {
				for _, p := range []store.PresenceWrite{{Begin: true, Set: crowd}, {Remove: crowd}, {Set: crowd}, {Remove: crowd[1:]}} {
					p.Lease, p.For = fmt.Sprint(i), time.Hour
					if err := retrying(func() error { _, err := s.WritePresence(w.ctx(), p); return err }); err != nil {
						w.Error(err)
					}
				}
			})
		}
		writers.Wait()
		want(w, "left", w.present("place0"), "0,0,0")
	}},
}
