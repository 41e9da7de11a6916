// Package dashboard serves live pages for operators from the application's own binary. They show what actors, workflows, jobs, queues, forms,
// pages and processes do, name problems first, and let operators act. Most applications call [Mount] with the option [Name]:
//
//	r.Group(func(r chi.Router) {
//		r.Use(requireStaff) // the application's own sign-in
//		dashboard.Mount(r, "/ops", rt, live)
//	})
//
// The rule of actors.Operators decides about every request. Without it, every page is refused. Actions are recorded in the audit log
// under the Principal that web.Config.Identify returns. Without a Principal, actions are refused. The guide is docs/guide/operating.md.
//
// The prefix is the one that browsers see, also if a proxy strips it. Open pages connect to PREFIX/live, so the application's middleware sees these
// connections too. A program can mount several dashboards. None loads anything from other hosts.
//
// The other options are [ReadOnly], [RequireReason], [Public], [Page] and [ComponentStyles].
//
// # Pages
//
//	path              the policy is asked about   and for content
//	/                 show runtime                list audit for the latest actions; runtime.ProblemKind.ErrorRight for error texts
//	/actors           list instance
//	/actors/TYPE/ID   list message                inspect instance; inspect effect for errors of effects
//	/runs             list run                    inspect run
//	/runs/TYPE/ID     show run                    inspect run
//	/jobs             list queue
//	/jobs/NAME        list effect                 inspect effect
//	/queues           list queue
//	/queues/given-up  list effect                 inspect effect
//	/reminders        list reminder
//	/dead-letters     list dead_letter            inspect dead_letter
//	/pages            list connection             inspect connection
//	/processes        list process                diagnose runtime
//	/audit            list audit                  inspect audit
//	/find?q=          list instance, and list message for each result
//
// The overview names up to eight problems. Amber needs attention soon, and red needs it now. Times are UTC, by the database's clock, and counts stop
// at 10,000. If the database does not answer or takes no writes, the overview says why and recovers by itself, and pages that need the database
// answer with status 503. An overview that gets no updates, or lacks the report of a process, says so and shows no green tick. A killed process is shown as crashed once another one has found it dead.
//
// With ".json" after its path, a page returns its rows under the same policy: /ops/dead-letters.json?q=type:order, or /ops/.json for the overview.
// HEAD of the overview returns 200 without a read. A page shows the first 32 KiB of a document, and its JSON has all of it.
//
// # Filters and keys
//
// Filters look like this, and each list accepts only words that an index can answer:
//
//	type:order message:place error:"owner lost" since:1h
//
// Filters and the selected row are part of the address, so a link shows the same rows. [ActorPath] returns the address of an actor.
//
// The key / searches, j and k move between rows, Enter opens one, x selects it, r retries it, p pauses updates, and g with a letter opens a page.
// The key ? lists them and can turn them off. Everything but keys and updates works without JavaScript. While the operator points at a list, has
// the focus in it or has scrolled into it, its rows keep their place, and newer ones wait behind a button.
//
// # Security
//
//   - Without "inspect", pages show names, ids, times, sizes and kinds of errors. The overview shows hosts, the ids of actors that wait or have a
//     problem, and who paused them, to all who may "show runtime". A refused request reads nothing.
//   - The audit log records a page with content when it is opened, and about once a minute while it stays open. For the overview and the list of
//     dead letters, it does so only while they have an error text.
//   - A withdrawn right ends the updates of open pages within 30 seconds, and at once after web.Live.Revoke.
//   - Actions ask the policy as the methods of runtime.Admin do. Risky ones show their effect first, and those that cannot be undone ask for the
//     id, or the job's name. A confirmation that is sent twice acts once.
//   - Forms must come from the site's own origin, and have at most 128 KiB. A parameter must be UTF-8 without NUL, and have at most 1,000 bytes.
//   - Pages have a strict Content-Security-Policy and are never cached. Characters that change the direction of text are shown as escapes.
//     Components of an earlier state are shown in a frame without scripts and forms.
//
// # Cost
//
// While no page is open, the dashboard executes no statement and has no goroutine. An open page is a live query that is read every two
// seconds, and the numbers of its menu every four, in each process that serves it. Operators with the same rights share these reads. A paused page
// is not read, nor is one whose tab has been hidden for a minute. The page of a run reads its whole history. While any page is open, each
// process checks the triggers of its live queries every 10 s, and writes a test file as often if it has a form with files.
//
// # Inside the package
//
// Each topic has a Go file that registers its pages (page.go) and actions (action.go), and a templ file that shows them. The router
// (router.go) asks the policy before it calls either. All data comes from runtime.Admin.
package dashboard
