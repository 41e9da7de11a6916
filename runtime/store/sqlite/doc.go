// Package sqlite keeps a runtime's actors in a SQLite database: a file that any number of processes of one host may
// open, or memory.
//
// [Open] and [New] return a [Store] for runtime.Open, and [Store.Write] runs the application's SQL on it. [Tx] adapts a transaction for
// TellTx.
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
// A runtime notices the commits of other processes by PRAGMA data_version, which it reads every 100 ms. Their pages follow within a second.
//
// # The application's SQL
//
// Commit actions, Write and live queries run on the store's connections. New gives those the settings of the pool, as one of its
// connections has them at that time:
//
//   - pragmas that change results, such as foreign_keys, recursive_triggers and case_sensitive_like
//   - the driver's options for times, and _dqs and _defensive
//   - the functions, collations, modules and connection hooks of the pool's driver
//   - attached files, which each write of the store locks together with the main one
//
// With Open, the address and Config.ForeignKeys give the settings. The journal mode, synchronous, the busy timeout and the cache are always
// the store's. Temporary tables and views exist only if a connection hook creates them. Wrappers such as otelsql see no statement of the
// store's connections. Hooks and authorizers see the store's own statements too, and must allow them. A commit action removes the commit
// hook of the writing connection.
//
// # Concurrency
//
// A *Store is safe for concurrent use. Transactions of the application on the same file and ours exclude each other:
// while either is open, the other waits, up to the busy timeout.
//
// # Errors
//
// The store returns the errors of package store, ErrForeignDriver, *NotImmediate, *MemoryPool, *WriteLimit and *ForeignSchema.
// Driver errors are always wrapped.
//
// # Lifecycle
//
// Open and New start no goroutine. Close releases the locks that show other processes that this one is alive.
package sqlite
