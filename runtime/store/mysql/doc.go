// Package mysql keeps a runtime's actors in a MySQL or MariaDB database, with one set of statements for both servers.
//
// [Open] and [New] return a [Store] for runtime.Open. [Tx] adapts a transaction for TellTx.
//
//	db, err := mysql.Open(ctx, "shop:secret@tcp(db:3306)/shop")
//	if err != nil {
//		return err
//	}
//	defer db.Close()
//
// MySQL 8.0 or later and MariaDB 10.6 or later are accepted. The tests of this package have run on MariaDB 10.11 and MySQL 9.7. A parser
// checks every statement against the grammar of MySQL 8. An unsharded keyspace of Vitess 24 has passed the tests that all drivers share,
// with interpolateParams=true in the application's pool.
//
// Tables are InnoDB with utf8mb4, whatever the defaults of the database are. Ids, names and keys are stored and compared as bytes.
//
// # Locks
//
// A transaction locks the instances of its actors by primary key and then decides about their messages in memory. It skips an instance that
// another transaction has locked: the items about it are Busy and belong in the next flush. If a flush finds only locked instances, it waits
// for them for 150 ms. If that times out, no flush waits for five seconds, because an application's open transaction must delay its own
// actors only.
//
// Transactions run at READ COMMITTED. After a deadlock, a lock wait that was too long or a lost connection, the whole operation is tried again,
// a bounded number of times.
//
// # Reads
//
// Decisions are made on rows that their transaction has locked. A SELECT without a lock finds candidates, reports to operators, or
// reads the row of one actor or message. The reason is that MariaDB can show half of a transaction that commits at the same moment:
// 2 of 510,000 reads did on version 10.11.19.
//
// # Concurrency
//
// A *Store is safe for concurrent use, and so are any number of stores of any number of processes on one database.
//
// # Errors
//
// The store returns the errors of package store, and *UnsupportedServer, *PacketLimit and *ForeignSchema. Errors of the driver are
// always wrapped.
//
// # Failover
//
// The DSN names one host, so a failover needs a proxy or an address that moves to the new server. A connection of the
// store's own pools whose server has vanished without closing it is replaced after about three seconds, together with the
// others. The store gives up a connection only if the server reports that it is not working on the statement. On the pool of an
// application (New), Config.Limit ends the wait.
//
// With semi-synchronous replication, the store acknowledges only what the server has confirmed. The server stops
// waiting for a replica after rpl_semi_sync_source_timeout, or rpl_semi_sync_master_timeout on MariaDB.
//
// # Lifecycle
//
// Open and New start no goroutine. No lock shows whether a process is alive. The work of a dead process is recovered when its
// heartbeat is stale or its leases have expired.
package mysql
