package store

import (
	"context"
	"time"
)

// Bounded is a Store whose database limits the size of documents. Largest returns the limit and the name of the setting that
// determines it.
type Bounded interface {
	Largest() (bytes int, setting string)
}

// Sharing is a Store that can use the application's connection pool. SharedPool returns the pool's maximum size, or zero if the
// pool is unlimited or belongs to the store.
type Sharing interface {
	SharedPool() int
}

// Versioned is a Store whose database keeps old versions of rows as long as an open transaction can see them. The rows of busy actors
// then become slower to read. OldestTransaction returns the longest open one of any client, and for how long it has been open; who is
// empty if there is none.
type Versioned interface {
	OldestTransaction(ctx context.Context) (who string, open time.Duration, err error)
}
