package store

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/migrating"
)

// Traits is what only some databases have. A field is zero if the database lacks that trait.
type Traits struct {
	// Installation is the random id that the store's tables got when they were created. A backup keeps it. SQLite and PostgreSQL report it.
	Installation string
	// Flushes is how many concurrent flushes give the highest throughput. The caller must not put items of one actor into concurrent flushes.
	Flushes int
	// DocumentBytes is the size of the largest document that the database takes, and DocumentSetting the setting that determines it.
	DocumentBytes   int
	DocumentSetting string
	// SharedPool is the maximum size of the application's connection pool, if the store uses that pool and it is limited.
	SharedPool int
	// Checks are what Doctor runs only for this kind of database.
	Checks []Check

	Bus      bus.Bus  // PostgreSQL
	Sessions Sessions // PostgreSQL
	Standby  Standby  // PostgreSQL and MySQL
	File     File     // SQLite
}

// Check looks for one kind of fault in the whole database, also in the application's tables.
type Check struct {
	Name string
	// ReadsAllRows reports that the check takes as long as the database is large, so that it must not run periodically.
	ReadsAllRows bool
	// Find returns a sentence for each fault, with its repair.
	Find func(context.Context) ([]string, error)
}

// Sessions reads what the other clients of a server are doing.
type Sessions interface {
	// OldestTransaction returns the longest open transaction of any client, and for how long it has been open; who is empty if there is none.
	// The database keeps the old versions of rows that it can see, so the rows of busy actors become slower to read.
	OldestTransaction(ctx context.Context) (who string, open time.Duration, err error)
	// FindMigration returns the migration of the application's tables that is in progress, or nil.
	FindMigration(ctx context.Context) (*migrating.Status, error)
}

// Standby is the trait of a server that can show a commit that its synchronous standby lacks. PostgreSQL does so after a restart, or after the
// commit's wait was cancelled, and MariaDB while the commit waits. A failover loses such a commit.
//
// A standby receives commits in order, so a later commit that the server confirms includes the earlier one. The store makes such a commit
// before Flush reports Duplicate or Conflict, before WriteRows reports a repeat, and before Destroy reports that the actor did not exist.
type Standby interface {
	// ConfirmMessage reads a message like Store.Message, and waits until the synchronous standby has what it has read. It makes no commit if
	// the server has no such standby. It returns when ctx ends.
	ConfirmMessage(ctx context.Context, id string) (Message, Outcome, error)
	// ConfirmRun does the same for Store.LatestRun.
	ConfirmRun(ctx context.Context, k Key) (Run, Outcome, error)
	// AwaitsStandby reports whether a commit on the server has waited for the standby for more than a second. It returns false if it cannot
	// find that out, and when ctx ends.
	AwaitsStandby(ctx context.Context) bool
}
