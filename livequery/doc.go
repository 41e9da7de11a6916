// Package livequery lets pages follow the application's own tables.
//
// A live query is a function that reads rows with the application's own SQL, and the names of the tables that it reads:
//
//	var Orders = livequery.New("orders", listOrders, "orders", "customers")
//
//	func listOrders(ctx context.Context, tx *sql.Tx, status string) ([]Order, error) { … }
//
// The function's last argument is called the query's parameters. Give the query a rule in actors.Rules, which also registers it.
// A component shows its result, inside of an Object that names the parameters:
//
//	var OrderTable = views.Component1("order_table", Orders, orderTable)
//
//	@views.Object(Orders.With("open")) {
//		@OrderTable
//	}
//
// If the parameters are struct{}, the component needs no Object.
//
// When any program changes one of the tables, each process calls the function once for each value of the parameters that its pages show,
// and sends them the HTML that differs. Triggers count the changes: see runtime.Config.InstallTriggers. Without them, the query is
// polled. A form writes the tables with web.WriteCommand. docs/guide/live-queries.md is the guide.
//
// # Access
//
// The rule of [Query.Readers] decides who may see a result. Viewers with equal parameters share one result, so the context of the query's
// function has no user. To show the rows of one user, make the user a parameter, and let the rule compare it with the session:
//
//	var policy = actors.Rules(
//		MyOrders.Readers(func(ctx context.Context, customer int64) error { return actors.AllowIf(customer == customerOf(ctx)) }),
//	)
//
// If the rule reads a table, such as that of a team's members, name the table in [Query.RuleReads]. Open pages then lose a right together with
// its row.
//
// For row-level security, the query's function itself calls SET LOCAL ROLE or set_config with that parameter, because a hook of the
// connection pool gets no request.
//
// If a program has an actors.Policy of functions in place of rules, that gets the name of the query as the Type of its request, and the
// parameters as the Input.
//
// # Slow reads
//
// After five seconds, the statement of a read is ended in the database, whichever context it was given. On MySQL and MariaDB, the store sends
// KILL over another connection of the same account, which needs no right. One slow query delays no other if the pool allows at least two
// reads at a time, but several slow ones can. A page that uses long polling waits for its slowest query when it subscribes. A SQLite
// database in memory has one connection, so actors wait while a live query reads.
//
// # Connections
//
// QueryConnections in the Config of the store limits the reads of a process. One query uses at most three quarters of them. Its reads for
// open pages use at most half, so a page that loads does not wait behind thousands of them. One value of the parameters has one read at a
// time, and one page reads at most 8 of its lazy Objects at a time. Further reads wait in the order of their arrival, but after a change
// those go first that were quick last time. The first wait of a second is logged.
//
// # Triggers
//
// Each database session that writes has its own row for each counter that it uses. A running program merges the rows of ended sessions
// every five minutes. On PostgreSQL, a write to a partition by its own name is counted. On MySQL and MariaDB, cascades are counted by
// additional triggers on the parent tables.
//
// Creating a trigger needs a lock on the table, and writers queue behind it. So InstallTriggers waits at most 500 ms for the lock (1 s on
// MySQL and MariaDB, BusyTimeout on SQLite) and tries five times. The SQL of "admin triggers" can be executed repeatedly, and that of
// --missing and --unused in either order. On PostgreSQL it keeps a trigger's ENABLE ALWAYS. A running program uses a trigger as soon as it
// exists. The name of a trigger ends with a hash of its definition: do not rename it.
//
// Triggers are tested on PostgreSQL 15 and 18, behind PgBouncer in transaction mode, and on MySQL 9.7, MariaDB 10.11 and SQLite. Other
// programs that open a SQLite file need SQLite 3.37 or later, because Lockstep's tables are STRICT.
//
// # Limits on MySQL and MariaDB
//
//   - An account sees the foreign keys of a table only if it has a right on that table. If cascades reach a followed table through other
//     tables, grant SELECT on those too. Otherwise the triggers for the further cascades are not reported as missing.
//   - MySQL hides the table of a trigger from accounts without the right TRIGGER. If a table is replaced by a copy, these accounts notice
//     the missing triggers only after the old table was dropped.
//   - On MySQL at REPEATABLE READ, one writer can delay another in this case: a transaction creates its session's counter row, undoes that
//     by rolling back to a savepoint or by a failed statement, and stays open. InnoDB then keeps a gap lock, and sessions that need a
//     counter row in that gap wait for the transaction. READ COMMITTED avoids it.
//   - On MySQL, LOCK TABLES … WRITE on a followed table also locks the counters. Live queries and the writers of all followed tables wait
//     meanwhile. On MariaDB only the writers wait, and only if the locking session has autocommit = 0.
//   - A session that has stopped its clock with SET timestamp is counted only once.
//
// # Who may mark a change in SQL
//
// On MySQL and MariaDB, the procedure lockstep_mark_changed exists if the account that created Lockstep's tables had CREATE ROUTINE. Its
// caller needs EXECUTE.
//
// On PostgreSQL, a role that may write a table can mark that table. A role can mark every table and topic if it may write a table that has
// Lockstep's triggers, was named in GRANT EXECUTE ON FUNCTION lockstep_mark_changed, or has SELECT, INSERT and UPDATE on
// lockstep_row_changes. Other roles get an error. Within a SECURITY DEFINER function, the last condition applies to that function's owner,
// and the others to the role of the session.
//
// A role can also attach a trigger function to a table of its own, and so make pages read again. To prevent that, revoke EXECUTE on the
// function from PUBLIC.
package livequery
