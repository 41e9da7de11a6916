// Package runtime works with the database for an application. Applications use few of its names:
//
//   - To start and stop: [Open] with a [Config] returns a [Runtime]. [Runtime.Run] does its work, and [Runtime.Close] releases it.
//     [ShutdownContext] ends at SIGTERM or Ctrl+C.
//   - For a health check: [Runtime.Ready].
//   - For tools of operators: [Runtime.Admin].
//
// You give the runtime your live queries, actor types, jobs and policy, and it runs them inside your own process. It keeps its data in tables
// named lockstep_*, beside yours. Memory is only a cache.
//
// To send a message or enqueue a job, pass the Runtime to a handle of package actors. Most other types are the arguments and results of [Admin],
// or describe events and metrics. Most other methods of Runtime are for the packages actors, realtime and web.
//
// # Opening a runtime
//
//	db, err := sqlite.Open(ctx, "shop.db")
//	…
//	rt, err := runtime.Open(ctx, db, runtime.Config{
//		Policy:          actors.Rules(Orders.Readers(maySeeOrders), Carts.Readers(maySeeCart), Add.Senders(mayAdd)),
//		InstallTriggers: true,
//	})
//	…
//	defer rt.Close()
//
// The rules register the live query Orders and the actor type Carts. A program with pages passes the runtime to web.New, and web.Live.Serve then
// runs it. Any other program calls [Runtime.Run] itself.
//
// The messages for an actor are stored, and handled one at a time in the order in which they were stored. If a process dies, another one
// takes over its work, so a handler can run more than once for a message. Only one of those attempts commits, even if the first process was
// only suspended and continues later.
//
// Actor code runs outside any transaction. To write to the application's own tables together with a turn, use a commit action
// (actors.CommitAction). It runs inside the transaction that commits the turn, so its rows and the actor's state are
// stored together or not at all. Use an effect for everything outside the database.
//
// # Concurrency
//
// A Runtime is safe for concurrent use. Several may share a process, a database or both. While Run runs, turns of
// different actors run at the same time, up to Config.Workers.
//
// # An idle process
//
// A process reads what is due every Config.Poll, or every PollIdle while nothing is. It commits a heartbeat every 15 s and looks for dead processes
// every 5 s. Idle actors cost nothing, and the leases of running turns are renewed in one commit. With SingleOwner, an idle process reads nothing.
//
// While pages are open, their hub reads the revocations once a second, and the revisions of the actors that they show, 500 in a statement. On SQLite
// that takes a statement for each actor, but only after a commit. A revocation is one commit, and its row is kept for 10 minutes.
//
// While another build is alive, and for 10 minutes afterwards, a commit whose broadcast may lack observables is rendered as a whole. To find out, a
// process reads the registry at most once a second, and only if a state has changed without a broadcast.
//
// # Errors
//
// Calls return the errors of package actors. What happens in the background is logged to Config.Logger, never with
// arguments, state, results or ids of callers.
//
// # Lifecycle
//
// Open registers the process and starts nothing. Run works until its ctx ends, then finishes or gives back its turns
// and returns. Before and after Run, Ask runs the actor inside the call. Call Close after Run has returned and before the database
// is closed. Calling it again is safe.
package runtime
