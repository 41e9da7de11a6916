// Package topic keeps what open pages show of an actor equal to the actor's committed state.
//
// A [Topic] follows one actor for all pages that show it. Broadcast rows of the runtime and hints of other processes tell it that the
// actor changed. It then reads the newest snapshot once, renders the targets that depend on the change once for all viewers, and queues
// the HTML that differs for each page.
//
// # How a page stays current
//
// Each [Subscription] remembers the [View] that its page shows: the snapshot of its last answer or update. An update brings every
// page from the view that it shows to the newest one, and sends only targets whose HTML is different in the two. This one rule covers
// pages that were answered just before or after a commit, pages that missed a broadcast, and components that came back to an earlier
// value.
//
// Broadcast rows name the observables that changed, so most commits render few targets. If a row is missing, the topic compares all of
// them. [Topics.Compare] finds missing rows by reading the revisions in the database.
//
// All snapshots are read by one goroutine, in batches. So they have an order: a snapshot that is older than the one before it means that
// the database lost commits, and another instance means that the actor was recreated. Both start a new epoch, in which every page is
// answered again.
//
// The topic of a live query receives its snapshots from [Queries] instead, and compares all its targets for each one.
//
// # Locks
//
// The order is Topics.mu, the lock of Queries, Topic.mu, and then the locks of pages and outboxes. None is held while application code or
// the database is called.
package topic
