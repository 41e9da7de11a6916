package notes

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// Inbox has the notifications of the user whose name is its id.
type Inbox struct {
	Unread []Notification // oldest first
	Count  int            // of all notifications so far
}

// Notification is a text for one user.
type Notification struct {
	Number int
	Text   string
}

// Seen names the newest notification that the user's page has shown.
type Seen struct {
	Number int `json:"number"`
}

const maxUnread = 20

var (
	Inboxes = actors.Define("inbox", func() Inbox { return Inbox{} })
	Notify  = actors.Command(Inboxes, "notify", (*Inbox).Notify)
	Dismiss = actors.Command(Inboxes, "dismiss", (*Inbox).Dismiss)
	Unread  = actors.Observable(Inboxes, "unread", func(b Inbox) []Notification { return b.Unread })
)

// Notify adds a notification, and drops the oldest if there are too many.
func (b *Inbox) Notify(_ *actors.Turn[Inbox], text string) error {
	b.Count++
	b.Unread = append(b.Unread[max(0, len(b.Unread)+1-maxUnread):], Notification{b.Count, text})
	return nil
}

// Dismiss removes the notifications that the user has seen. One that has arrived since stays.
func (b *Inbox) Dismiss(_ *actors.Turn[Inbox], in Seen) error {
	b.Unread = slices.DeleteFunc(b.Unread, func(n Notification) bool { return n.Number <= in.Number })
	return nil
}

var inboxRules = []actors.Rule{
	Inboxes.Readers(isOwner),
	Dismiss.Senders(func(ctx context.Context, user string, _ Seen) error { return isOwner(ctx, user) }),
}

func isOwner(ctx context.Context, user string) error {
	return actors.AllowIf(user != "" && user == userOf(ctx))
}
