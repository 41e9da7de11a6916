package store

import "context"

// Confirmer is a Store whose server can show a commit that its synchronous standby lacks. PostgreSQL does so after a restart, or after the
// commit's wait was cancelled, and MariaDB while the commit waits. A failover loses such a commit.
//
// A standby receives commits in order, so a later commit that the server confirms includes the earlier one. The store makes such a commit
// before Flush reports Duplicate or Conflict, before WriteRows reports a repeat, and before Destroy reports that the actor did not exist.
type Confirmer interface {
	// ConfirmMessage reads a message like Store.Message, and waits until the synchronous standby has what it has read. It makes no commit if
	// the server has no such standby. It returns when ctx ends.
	ConfirmMessage(ctx context.Context, id string) (Message, Outcome, error)

	// ConfirmRun does the same for Store.LatestRun.
	ConfirmRun(ctx context.Context, k Key) (Run, Outcome, error)
}
