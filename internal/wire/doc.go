// Package wire defines what pages and the hub exchange: target names, tokens and frames. It also defines what the hub asks of the
// code that renders components. It opens no connections, so a program that only renders pages does not link a WebSocket library.
// docs/internals/protocol.md describes the protocol, and this comment adds its finer rules.
//
// # Answers
//
// A second subscribe of a scope replaces the first. A scope whose live query must be read is answered after the others, or never if it is
// unsubscribed or subscribed again meanwhile. After an "ok", the server sends every later change, also if another scope of the page already had
// it.
//
// Later frames with the number of a subscribe are "behind" frames, and one "no" that ends the subscription. If the actor was created or
// recreated, the database lost a revision, or a revocation concerns the viewer, its reason is [Later] with "after" 1. If a policy changes its
// answer about one component, the subscription continues, and an "f" frame empties or restores the component.
//
// After [Stale], the client loads the page's address once for all scopes, and takes them from that copy. If those tokens are refused too, the
// user has changed since the page connected, so the client connects again with the newest cookies, at most twice. A scope is gone if the copy
// lacks it or has another language, or if no connection accepts it. A redirect, 401 or 403 makes it denied.
//
// # Revisions
//
//   - A frame is applied to every place of its target whose revision is not higher.
//   - If a parent's HTML contains a scope with a target of which the page shows a higher revision anywhere, the newer HTML is kept.
//   - If a parent's HTML gives a scope a newer revision or another target, the client subscribes that scope again. It also does so if a script
//     inserts an element with data-ls, whose age is not known.
//   - An "ok" gives each place the revision of its HTML. Revisions above that of the "ok" are lowered to it, and to 0 if the instance is another
//     one.
//
// # Differences and lists
//
// The first update of a target after a subscribe is whole, because the HTML of an answer is never a base. So is HTML above 256 KiB. A difference
// has the instance of its base. Each scope keeps the bases of its own targets, and subscribes again if it lacks one or computes another
// checksum.
//
// A list changes by "l" frames, unless the whole list is shorter. The client ignores such a frame below the place's revision. It subscribes
// again if the place shows neither of the frame's two versions, if it lacks an item, or if the difference of an item does not fit.
//
// Whole HTML and changes of lists can be compressed, which changes neither their text nor their order.
//
// # Syncs
//
// The numbers of syncs grow, and an answer also stands for the earlier ones. The server answers also if nothing has changed. A client that has
// subscribed a scope since its sync sends another one.
//
// # Presence
//
// A viewer is present while a <lockstep-presence> scope is subscribed. After input in a field with data-ls-doing, the client finds the smallest
// element that contains both the field and such a scope. It sends "do" for each such scope in it, at most once in 2 s, and an empty activity
// when the field becomes empty or its form is submitted. Otherwise the server ends the activity 6 s after the last frame.
//
// An activity has at most 32 ASCII letters, digits, "-" and "_". The server ignores it if the viewer is not listed at that place, or if it
// begins within a second of the person's previous one.
//
// # Connections
//
// If nothing arrives for a heartbeat and one more second, or if the page wakes up, the client sends "ping", and gives the connection up after 3
// s of silence. With heartbeats disabled, "hello" names one of 2^30 ms.
//
// The client's backoff starts from the beginning after a connection that lasted 10 s. It connects immediately when the browser goes online, and
// when the page becomes visible or returns from the back/forward cache. It closes the connection if all scopes are paused. A client that polls
// replaces its running request by one with "wait" 0 when the page opens, changes its scopes or wakes up.
package wire
