// Package lists finds what changed in a list, so that a page which shows an earlier version of it needs only the changed items.
package lists

import (
	"crypto/sha256"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// Version describes the content of one rendering of a list, without its HTML. All pages that received the same rendering share one.
type Version struct {
	Name  string // as pages have it
	frame [16]byte
	items []item
}

type item struct {
	name string
	sum  [16]byte
}

// NewVersion describes a list.
func NewVersion(l *wire.List) *Version {
	v := &Version{l.Version, sum(l.Frame), make([]item, len(l.Items))}
	for i, it := range l.Items {
		v.items[i] = item{it.Name, it.Sum}
	}
	return v
}

func sum(text string) (short [16]byte) {
	full := sha256.Sum256([]byte(text))
	copy(short[:], full[:])
	return short
}

// Len returns the number of items.
func (v *Version) Len() int { return len(v.items) }

// Size returns about how many bytes the version needs in memory, or 0 for nil.
func (v *Version) Size() int {
	const itemBytes = 48
	if v == nil {
		return 0
	}
	return len(v.items) * itemBytes
}

// SameFrame reports whether two versions have the same element around their items. If not, the list must be sent as a whole.
func (v *Version) SameFrame(other *Version) bool { return v.frame == other.frame }

func (v *Version) places() map[string]int {
	places := make(map[string]int, len(v.items))
	for i, it := range v.items {
		places[it.name] = i
	}
	return places
}

// Diff returns the names of the items that are gone, and the changes that turn version from into version to, whose HTML is l. The
// changes are in the order of the items: an item that moves follows one that has its place by then. As few items as possible move.
func Diff(from, to *Version, l *wire.List) (gone []string, changes []wire.Change) {
	before, now := from.places(), to.places()
	for _, it := range from.items {
		if _, there := now[it.name]; !there {
			gone = append(gone, it.name)
		}
	}
	stays := longestIncreasing(before, to.items)
	previous := ""
	for i, it := range to.items {
		change := wire.Change{Item: it.name}
		place, there := before[it.name]
		if !there || from.items[place].sum != it.sum {
			change.HTML = &l.Items[i].HTML
		}
		if !stays[i] {
			change.After = new(previous)
		}
		if change.HTML != nil || change.After != nil {
			changes = append(changes, change)
		}
		previous = it.name
	}
	return gone, changes
}

// longestIncreasing marks the items that can stay where they are: the longest run of items that stood in the same order before.
func longestIncreasing(places map[string]int, items []item) []bool {
	stays := make([]bool, len(items))
	before := make([]int, len(items)) // the previous item of the run that ends here
	var ends []int                    // for each length, the item that ends such a run and stood first
	for i, it := range items {
		place, there := places[it.name]
		if !there {
			continue
		}
		low, high := 0, len(ends)
		for low < high {
			middle := (low + high) / 2
			if places[items[ends[middle]].name] < place {
				low = middle + 1
			} else {
				high = middle
			}
		}
		before[i] = -1
		if low > 0 {
			before[i] = ends[low-1]
		}
		if low == len(ends) {
			ends = append(ends, i)
		} else {
			ends[low] = i
		}
	}
	if len(ends) > 0 {
		for i := ends[len(ends)-1]; i >= 0; i = before[i] {
			stays[i] = true
		}
	}
	return stays
}
