// Package topic keeps what open pages show of an actor equal to the actor's committed state.
//
// A [Topic] follows one actor for all pages that show it. Broadcast rows of the runtime and hints of other processes tell it that the
// actor changed. It then reads the newest snapshot once, and renders the targets that depend on the change once for all viewers
// of a language.
//
// # What a page gets
//
// A [Subscription] has two records. One holds the answers of the Query policy. The other holds, in each [Place], what the page shows
// of a target. An update marks the places that a commit can change as due, and they stay due until HTML of the newest [View] has reached
// them. That also holds if a render fails, which is the reason to try again.
//
// All HTML passes Subscription.permitted, which reads the first record. Subscription.send then compares it with the second one, and
// queues what differs. A page that was answered without HTML is recorded as showing its view, which is rendered when an update needs it.
//
// What stands inside a component is part of that component's HTML. It adds to the rights that the HTML needs, and to the observables
// on which the place depends.
//
// The version of a scope with such content has the mark wire.Nesting, so the hub renders it when it subscribes and learns both.
//
// If the policy changes an answer, HTML that needs the right is emptied at once, and the places concerned become due. A revocation, a recreated
// actor and a restored database end the subscription with both records.
//
// The snapshot of a live query can name a revision at which rights have changed. A subscription keeps its older view until its page has
// asked the policies after that revision, so no HTML of the newer one can reach it (rights.go).
//
// A hub keeps at most 64 MiB of HTML to make differences from. Other updates are whole. Items of lists that all viewers share do not count,
// because the newest view has their HTML anyway. Two seconds after an update, a topic keeps only one compressed copy of other HTML (tidy.go).
//
// A page that polls has a new subscription for each poll. A [Record] carries what its places show from one to the next.
//
// # Which snapshot is the newest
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
// # Lost broadcasts and other builds
//
// The hint of another process arrives as a broadcast with the empty interval (revision, revision]. A topic that has this revision ignores it,
// and any other finds a gap. The comparison reads the stamp of each actor's last broadcast and the revision of its state, 500 actors at a time.
// If DataVersion shows no commit since the last comparison, it skips the actors that had not changed then.
//
// A process of another build names only the observables that it knows, and writes no broadcast if none of them changed. So a broadcast that was
// taken over from another process covers no interval. While builds are mixed, an inherited broadcast names everything, and so does a revision of
// the state without a broadcast. Only such a change makes the topic ask whether builds are mixed, for which the registry is read at most once a
// second.
//
// # Locks
//
// The order is Topics.mu, the lock of Queries, Topic.mu, and then the locks of pages and outboxes. None is held while application code or
// the database is called.
package topic
