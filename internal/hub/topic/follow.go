package topic

import (
	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// progress is what broadcast rows say about an actor, after the last broadcast that was followed.
type progress struct {
	to       actors.Stamp
	names    []string // observables that changed
	advanced bool     // there is a newer broadcast
	gap      bool     // a row is missing, so names is incomplete
	// inherited is set if a row also covers commits of another process, which may run another build and not know all observables.
	inherited bool
	recreated bool // a row is of another instance; the snapshot decides
	forked    bool // the database lost the broadcast that was followed, and has another one of the same revision
}

// follow applies broadcast rows in their order. A row covers the revisions after b.Previous up to b.Revision.
func follow(from actors.Stamp, rows []untyped.Broadcast) progress {
	p := progress{to: from}
	for _, b := range rows {
		stamp := actors.Stamp{Instance: b.Instance, Revision: b.Revision, Message: b.Message}
		switch {
		case b.Instance != p.to.Instance:
			p.recreated = true
		case b.Revision < p.to.Revision: // a late or repeated row
		case b.Revision == p.to.Revision:
			p.forked = p.forked || !sameBroadcast(p.to, stamp)
		default:
			p.advanced = true
			p.gap = p.gap || b.Previous > p.to.Revision
			p.inherited = p.inherited || b.Inherited
			p.to = stamp
			p.names = append(p.names, b.Names...)
		}
	}
	return p
}

// sameBroadcast reports whether two stamps can be of one broadcast. A message that is not known matches any.
func sameBroadcast(a, b actors.Stamp) bool {
	return a.Instance == b.Instance && a.Revision == b.Revision &&
		(a.Message == b.Message || a.Message == "" || b.Message == "")
}
