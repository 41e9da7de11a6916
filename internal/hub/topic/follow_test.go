package topic

import (
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// row is a broadcast of the observable that name names. It covers the revisions after previous.
func row(previous, revision int64, name string) untyped.Broadcast {
	return untyped.Broadcast{Instance: "i", Previous: previous, Revision: revision, Message: name, Names: []string{name}}
}

func TestFollow(t *testing.T) {
	// A hint of another process has no names, and covers nothing.
	hint := func(revision int64) untyped.Broadcast {
		return untyped.Broadcast{Instance: "i", Previous: revision, Revision: revision}
	}
	for name, c := range map[string]struct {
		rows  []untyped.Broadcast
		to    int64
		names []string
		want  progress // only the flags
	}{
		"nothing":                             {nil, 5, nil, progress{}},
		"the next row":                        {[]untyped.Broadcast{row(5, 6, "a")}, 6, []string{"a"}, progress{advanced: true}},
		"two rows":                            {[]untyped.Broadcast{row(5, 6, "a"), row(6, 9, "b")}, 9, []string{"a", "b"}, progress{advanced: true}},
		"a row that starts earlier":           {[]untyped.Broadcast{row(3, 7, "a")}, 7, []string{"a"}, progress{advanced: true}},
		"a repeated and a late row":           {[]untyped.Broadcast{row(4, 5, "five"), row(3, 4, "four")}, 5, nil, progress{}},
		"a missing row":                       {[]untyped.Broadcast{row(6, 7, "a")}, 7, []string{"a"}, progress{advanced: true, gap: true}},
		"a missing row that comes late":       {[]untyped.Broadcast{row(6, 7, "b"), row(5, 6, "a")}, 7, []string{"b"}, progress{advanced: true, gap: true}},
		"a hint of a new commit":              {[]untyped.Broadcast{hint(8)}, 8, nil, progress{advanced: true, gap: true}},
		"a hint of the last commit":           {[]untyped.Broadcast{hint(5)}, 5, nil, progress{}},
		"another message of the same number":  {[]untyped.Broadcast{row(4, 5, "other")}, 5, nil, progress{forked: true}},
		"a row of another instance":           {[]untyped.Broadcast{{Instance: "j", Revision: 9}}, 5, nil, progress{recreated: true}},
		"a row over commits of another build": {[]untyped.Broadcast{{Instance: "i", Previous: 5, Revision: 7, Inherited: true}}, 7, nil, progress{advanced: true, inherited: true}},
	} {
		got := follow(actors.Stamp{Instance: "i", Revision: 5, Message: "five"}, c.rows)
		if got.to.Revision != c.to || !slices.Equal(got.names, c.names) {
			t.Errorf("%s: at revision %d with names %v, want %d with %v", name, got.to.Revision, got.names, c.to, c.names)
		}
		if got.advanced != c.want.advanced || got.gap != c.want.gap || got.inherited != c.want.inherited || got.recreated != c.want.recreated || got.forked != c.want.forked {
			t.Errorf("%s: %+v, want the flags of %+v", name, got, c.want)
		}
	}
}
