package sqlite

import (
	"database/sql"

	"github.com/lockstep-go/lockstep/actors"
)

// WeakCommit is the type of a warning.
type WeakCommit = weakCommit

// ErrInMemory is the warning of a database in memory.
var ErrInMemory = errInMemory

// Unwrap returns the transaction that an action is given.
func Unwrap(tx actors.Tx) *sql.Tx { return tx.(transaction).tx }
