// Package actors has the building blocks of a Lockstep application: actors with their messages, work in the background, and the rules for
// who may do what. Applications use about twenty of its names:
//
//   - An actor: [Define] makes its type, a [Ref] addresses it, and its handlers get a [Turn].
//   - Its messages: [Command] and [BareCommand], or [Message] for a handler with a result.
//   - What pages show of it: [Observable] and [Shared].
//   - Refusals: [Reject] and [RejectField] in a handler, [Problems] in a Validate method.
//   - Inputs of forms: [Edit] and [File].
//   - Work in the background: a [Job], an [Effect] of an actor, or a [Workflow]. [In], [At] and [Cron] say when.
//   - Rights: [Rules], [AllowIf] and [AsServer].
//
// The other names are the results and options of these, or errors.
//
// # A first actor
//
// An actor is a Go struct with an id, such as auction 17, which Lockstep stores as JSON in your database. You change an actor by sending it
// a message, which calls one of its methods. The actor handles its messages one at a time, even if your program runs on several machines,
// so its methods need no locks. This program defines a counter and its message, lets everyone use both, and adds 1 to the counter "visits":
//
//	type Counter struct {
//		N int `json:"n"`
//	}
//
//	func (c *Counter) Add(t *actors.Turn[Counter], by int) error {
//		c.N += by
//		return nil
//	}
//
//	var (
//		Counters = actors.Define("counter", func() Counter { return Counter{} })
//		Add      = actors.Command(Counters, "add", (*Counter).Add)
//	)
//
//	var policy = actors.Rules(Counters.Public(), Add.Public())
//
//	err := Add.Ask(ctx, rt, Counters.Ref("visits"), 1)
//
// An application that keeps all its data in tables imports this package too, for [Rules], [Job] and the errors of forms. The guides are
// docs/guide/actors.md, docs/guide/access.md and docs/guide/jobs.md.
//
// This package stores nothing and starts nothing: the rt above is a [Client], which package runtime implements.
//
// # Concurrency
//
// Types and their handles are built while the program initializes and are safe for concurrent use afterwards. A
// [Turn] belongs to the goroutine that runs the handler, until the handler returns.
//
// # Errors
//
// Sentinels (ErrUnauthorized, ErrActorDestroyed, …) are for callers that only branch, types (*Rejected, *AskTimeout,
// *TooLarge, …) for those that read them. A mistake in the wiring (a message without a handler, two with one name)
// is kept in the type and returned, with all others, when a runtime opens with that type.
//
// # Lifecycle
//
// A handler may run more than once for one message, because its process can die before the commit. Its state changes and the
// work that it staged are committed atomically and exactly once. This guarantee does not cover calls to other systems: stage
// an effect for those.
package actors
