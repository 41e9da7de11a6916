package store

// Activation is an actor whose first waiting message was claimed, with its state.
//
// Deprecated: Use [ClaimedActor].
type Activation = ClaimedActor

// Lone returns the commit that has an action, or nil. It returns ErrNotAlone if the flush also has other items.
//
// Deprecated: Use [Flush.ActionCommit].
func (f *Flush) Lone() (*Commit, error) { return f.ActionCommit() }
