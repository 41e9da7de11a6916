// Package sqlite keeps a runtime's actors in a SQLite database: a file that any number of processes of one host may
// open, or memory.
//
//	db, err := sqlite.Open(ctx, "shop.db")
//	if err != nil {
//		return err
//	}
//	defer db.Close()
//
// If the application has tables of its own in the same file, it opens the database and passes it on. The driver is called "sqlite":
//
//	pool, err := sql.Open("sqlite", "shop.db?_pragma=busy_timeout(5000)")
//	db, err := sqlite.New(ctx, pool, sqlite.Config{})
//
// One connection writes, with prepared statements and one transaction at a time, so it never contends with itself; a few others
// read. In memory one connection does both. Every commit is on the disk before it is acknowledged, unless Config.Synchronous is
// UnsafeNormal.
//
// # Concurrency
//
// A *Store is safe for concurrent use. Transactions of the application on the same file and ours exclude each other:
// while either is open, the other waits, up to the busy timeout.
//
// # Errors
//
// The store returns the errors of package store, *NotImmediate, *MemoryPool, *WriteLimit and *ForeignSchema. Driver errors are
// always wrapped.
//
// # Lifecycle
//
// Open and New start no goroutine. Close releases the locks that show other processes that this one is alive.
package sqlite
