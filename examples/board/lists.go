package main

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
)

const maxNotices = 50

// Directory is the state of the actor that lists all boards.
type Directory struct {
	Boards []Entry `json:"boards"`
}

// Entry names a board.
type Entry struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// Inbox is the state of the actor that keeps the notices of one user, whose name is its id.
type Inbox struct {
	Unread []Notice `json:"unread"` // the last maxNotices, newest first
}

// Notice reports an event of a card.
type Notice struct {
	Text  string `json:"text"` // in English, with %s for Card; each page translates it
	Card  string `json:"card"`
	Board Entry  `json:"board"`
}

var (
	Directories = actors.Define("directory", func() Directory { return Directory{} })
	Register    = actors.Command(Directories, "register", (*Directory).Register)
	Entries     = actors.Observable(Directories, "entries", func(d Directory) []Entry { return d.Boards })

	Inboxes  = actors.Define("inbox", func() Inbox { return Inbox{} })
	Notify   = actors.Command(Inboxes, "notify", (*Inbox).Notify)
	MarkRead = actors.BareCommand(Inboxes, "mark_read", (*Inbox).MarkRead)
	Unread   = actors.Observable(Inboxes, "unread", func(i Inbox) []Notice { return i.Unread })

	directory = Directories.Ref("all")
)

// listRules let signed-in users see the directory and use their own inbox. Register and Notify have no rules, because only boards send them.
var listRules = []actors.Rule{
	Directories.Readers(isSignedIn),
	Inboxes.Readers(ownsInbox),
	MarkRead.Senders(ownsInbox),
}

func ownsInbox(ctx context.Context, id string) error {
	user := userOf(ctx)
	return actors.AllowIf(user != "" && user == id)
}

// Register adds a board to the directory.
func (d *Directory) Register(_ *actors.Turn[Directory], in Entry) error {
	d.Boards = append(d.Boards, in)
	return nil
}

// Notify adds a notice, and drops the oldest one if the inbox is full.
func (i *Inbox) Notify(_ *actors.Turn[Inbox], in Notice) error {
	i.Unread = append([]Notice{in}, i.Unread[:min(len(i.Unread), maxNotices-1)]...)
	return nil
}

// MarkRead empties the inbox.
func (i *Inbox) MarkRead(*actors.Turn[Inbox]) error {
	i.Unread = nil
	return nil
}

// notify sends a notice to all users but one.
func notify(t actors.AnyTurn, except string, notice Notice) {
	for user := range roles {
		if user != except {
			Notify.Send(t, Inboxes.Ref(user), notice)
		}
	}
}
