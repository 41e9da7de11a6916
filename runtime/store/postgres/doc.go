// Package postgres keeps a runtime's actors in PostgreSQL 15 or newer, natively on pgx: any number of processes on any
// number of hosts may share a database.
//
// [Open] and [New] return a [Store] for runtime.Open. [Tx] adapts a transaction for TellTx.
// [WithSQL] turns a pgx.Tx into a *sql.Tx.
//
//	db, err := postgres.Open(ctx, "postgres://shop@db.internal/shop")
//	if err != nil {
//		return err
//	}
//	defer db.Close()
//
// An application that has a *pgxpool.Pool of its own passes it to New, and enqueues inside its own transactions:
//
//	bump.TellTx(ctx, rt, postgres.Tx(tx), ref, in)
//
// A flush of any size takes two round trips, or three if it also scans. The first locks and reads the affected rows. The store
// decides the outcome of each item while it holds the locks. The last round trip writes the changes and commits.
//
// A flush takes one round trip if the store remembers all its instances from earlier transactions and none has a waiting
// message. The store then sends the writes together with the remembered values, and the server compares these under the locks.
// If one has changed, the transaction writes nothing and the store falls back to a normal flush.
//
// Statement texts are constant, and the store leaves no state on a session. It therefore works in every execution mode of pgx,
// and behind a proxy that changes the server connection between transactions.
//
// # Concurrency
//
// A *Store is safe for concurrent use. Instances are locked without waiting. If another transaction has locked an instance, for
// example an open application transaction that enqueued to it, its items are Busy and the other items proceed. A flush waits
// briefly for a lock only if it has nothing else to write.
//
// # Roles
//
// A commit action, a live query and the function of web.Write may call SET LOCAL ROLE and set_config, for row-level security. The role needs no
// right on the store's tables: the store's statements in that transaction, including those of TellTx and MarkChanged, run with the role
// that the connection had before. Deferred triggers run with the application's role. In a transaction that the application has begun
// itself, TellTx and MarkChanged run with the current role.
//
// # Errors
//
// The store returns the errors of package store, *Pooler, *ServerTooOld and *ForeignSchema.
// An error of pgx is wrapped in the matching error of package store, if there is one.
//
// # Failover
//
// If the DSN names several hosts, the store uses the one that accepts writes, and tries that one first for its next connections. A
// connection whose server has vanished without closing it is replaced after about three seconds, together with all others of the pool,
// also if the pool is the application's. The store gives up a connection only if a server says that it is not working on the statement.
// It asks all hosts at once.
//
// With a synchronous standby, the store acknowledges only what the standby has.
//
// An asynchronous standby loses the acknowledged commits that it had not received. The new server may then list messages as claimed by a process
// that has finished them. That process releases them, after a retried flush or within 5 s, and their turns run again.
//
// # Lifecycle
//
// Open and New start no goroutine. A short-lived goroutine sends notifications, and Close waits for it. A running runtime
// listens for them on a connection outside the pool.
package postgres
