// Package hub keeps open pages current. A [Hub] holds one connection for each page, a WebSocket or a long poll, and pushes the HTML
// that each commit changes. docs/internals/protocol.md describes what pages and hub exchange. web.New creates the hub, and package realtime
// has the types with which an application configures it.
//
// A scope is the hub's name for a views.Object. A page subscribes all of its scopes together. For each, the hub asks the policy, follows the
// actor or live query, and only then reads a snapshot, so no commit is missed in between. The answer contains everything that the page does
// not show yet. From then on, updates contain only HTML that changed.
//
// # How it is built
//
//   - wire defines frames, tokens and targets, and what the hub asks of the code that renders components.
//   - topic follows actors: it reads snapshots, renders what all viewers share, and finds out what each page lacks.
//   - outbox writes to one page, as fast as the page reads.
//   - preload reads what the rules of many pages are going to look up.
//   - socket holds one WebSocket.
//   - This package decides who may connect and see what, and renders what is for one viewer.
//
// # Limits of a connection
//
//   - After more than 200 invalid frames or tokens at once, or 10 a second, the hub closes with wire.CloseProtocol and carries out nothing that
//     follows them.
//   - A "ping" beyond 50 at once or 10 a second, and a "do" beyond 2,000 at once or 100 a second, is ignored and counts as invalid.
//   - Syncs beyond 10 at once or 10 a second wait, and share one read.
//   - Of WebSocket's own ping frames, the hub answers 10 a second.
//   - Once the answers to one "sub" or one poll have Config.MaxPending of HTML, the remaining scopes get wire.Later.
//
// # Revocations
//
// A revocation is a row in the database. Their positions are committed in order and without gaps. While pages are connected, the hub reads the
// rows after the last one that it knows, once per second and after a hint, so it misses none. If rows were deleted before it read them, it
// closes all connections.
//
// # Concurrency
//
// All methods of a Hub can be called concurrently. Policies, group functions and renderers are called concurrently, but for one page one
// at a time. They get a context that ends after ten seconds. An idle page costs one goroutine.
//
// # Errors
//
// A page that is refused gets a wire.Reason. A policy that fails or panics refuses. A component that fails or panics keeps its last HTML,
// is logged with its error and stack, and is rendered again after a second, doubling to a minute, until it succeeds.
//
// # Lifecycle
//
// New starts nothing. Run serves until its context ends. It then closes all connections with a time within which to return, and waits for
// all goroutines. Before and after Run, pages are told to try later. At shutdown, stop accepting requests first, and then end Run together with
// the runtime.
package hub
