// Package dashboard serves live pages for operators from the application's own binary. They show what actors, workflows, queues, pages and
// processes do, name problems first, and let operators act.
//
//	r.Group(func(r chi.Router) {
//		r.Use(requireStaff) // the application's own sign-in
//		dashboard.Mount(r, "/ops", rt, live)
//	})
//
// The runtime's Policy.Administer decides about every request. If it is nil, every page is refused. Actions are recorded in the audit log
// under the Principal that web.Config.Identify returns. The guide is docs/dashboard.md.
//
// # Cost
//
// While no page is open, the dashboard executes no statement and has no goroutine. An open page is a live query that is read every two
// seconds, once in each process, however many operators look at it.
//
// # Inside the package
//
// Each topic has a Go file that registers its pages (page.go) and actions (action.go), and a templ file that shows them. The router
// (router.go) asks the policy before it calls either. All data comes from runtime.Admin.
package dashboard
