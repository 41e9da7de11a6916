package mailbox

import (
	"slices"

	"github.com/lockstep-go/lockstep/runtime/store"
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

// Unlink returns the ids of those reports of a locked instance that are to be deleted, and the messages that get another Previous. The newest
// message stays, so the instance does not change.
func Unlink(i *Instance, reports []store.Handled, read ChainReader) (deleted []string, relinked []Link, err error) {
	unwanted, first := map[string]bool{}, i.Next
	for _, r := range reports {
		unwanted[r.ID], first = true, min(first, r.Sequence)
	}
	var kept Link // the oldest message so far that stays
	for from := i.Tail; from != ""; {
		page, err := read(from, first)
		if err != nil {
			return nil, nil, err
		}
		for _, m := range page {
			if !unwanted[m.ID] || !m.Disposable || m.ID == i.Tail {
				kept = m
				continue
			}
			deleted, kept.Previous = append(deleted, m.ID), m.Previous
			relinked = append(slices.DeleteFunc(relinked, func(l Link) bool { return l.ID == kept.ID }), kept)
		}
		if from = ""; len(page) == ChainPage && page[ChainPage-1].Sequence > first {
			from = page[ChainPage-1].Previous
		}
	}
	return deleted, relinked, nil
}
