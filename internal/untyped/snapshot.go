package untyped

import "encoding/json"

// Stamp identifies the committed state that a value was read from.
type Stamp struct {
	Instance string `json:"i"`           // the incarnation's id; "" if the actor has no row
	Revision int64  `json:"r"`           // sequence of the last message that committed state
	Message  string `json:"m"`           // id of that message
	Digest   string `json:"d,omitempty"` // of the result of a live query; "" for an actor
}

// Progress holds an actor's latest broadcast and committed revision.
type Progress struct {
	Stamp           // of its last broadcast
	Committed int64 // revision of its state; higher than the broadcast's if commits changed nothing that pages follow
}

// Snapshot is an actor's committed state as stored, or the result of a live query.
type Snapshot struct {
	Stamp
	Version   int             // of the state
	State     json.RawMessage // nil if the actor has no row or never committed
	Broadcast int64           // revision of the last commit that wrote a broadcast
	Rows      *Rows           // of a live query, in place of State; nil if its row does not exist

	// RightsChanged is the revision at which the tables of a live query's rule may last have changed, or 0 if the query names none.
	// For the hub, each revision of a row's actor is such a one, because no commit of that actor reports a change of its row.
	RightsChanged int64
}

// Broadcast describes what changed in one commit, or in several that were merged. It names no recipients. It covers
// the revisions in (Previous, Revision].
type Broadcast struct {
	ID       string
	Actor    Address
	Instance string
	Revision int64
	Previous int64                      // the actor's broadcast revision before
	Message  string                     // id of the message that committed Revision
	Names    []string                   // observables that changed
	Values   map[string]json.RawMessage // of the shared ones among them
	// Inherited is true if the broadcast also covers commits from before the activation that wrote it. Another build may have
	// made those commits, with other observable names. The field is not stored.
	Inherited bool
}
