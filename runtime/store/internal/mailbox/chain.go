package mailbox

import (
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
)

// On SQLite and MySQL, the history of an actor is a chain: each message names the one before it, and the instance names the newest. Reports of
// effects are deleted from the middle of that chain, so the message after them must name another one.

// ChainPage is the most messages that a ChainReader returns. MySQL ends a recursion after 1,000 steps.
const ChainPage = 500

// Link is a message in the chain of its actor.
type Link struct {
	ID, Previous string
	Sequence     int64
	Disposable   bool // it is completed, and has no entry in the history of a run
}

// ChainReader reads the chain backwards from a message, down to the sequence first, at most ChainPage messages.
type ChainReader func(from string, first int64) ([]Link, error)

// ByInstance groups messages by the instances of their actors.
func ByInstance(messages []store.Handled) map[string][]store.Handled {
	groups := map[string][]store.Handled{}
	for _, m := range messages {
		groups[m.Instance] = append(groups[m.Instance], m)
	}
	return groups
}

// Unlinked is what a driver writes to delete reports of an instance.
type Unlinked struct {
	Deleted  []string
	Relinked []Link // messages that get another Previous
	Tail     string // of the instance afterwards
}

// Unlink takes those reports of a locked instance out of its chain that are disposable.
func Unlink(i *Instance, reports []store.Handled, read ChainReader) (Unlinked, error) {
	unwanted, first := map[string]bool{}, i.Next
	for _, r := range reports {
		unwanted[r.ID], first = true, min(first, r.Sequence)
	}
	u := Unlinked{Tail: i.Tail}
	var kept Link // the oldest message so far that stays
	for from := i.Tail; from != ""; {
		page, err := read(from, first)
		if err != nil {
			return u, err
		}
		for _, m := range page {
			if !unwanted[m.ID] || !m.Disposable {
				kept = m
				continue
			}
			u.Deleted, kept.Previous = append(u.Deleted, m.ID), m.Previous
			if kept.ID == "" {
				u.Tail = m.Previous
			} else {
				u.Relinked = append(slices.DeleteFunc(u.Relinked, func(l Link) bool { return l.ID == kept.ID }), kept)
			}
		}
		if from = ""; len(page) == ChainPage && page[ChainPage-1].Sequence > first {
			from = page[ChainPage-1].Previous
		}
	}
	return u, nil
}
