// Package notes is a team's notebook that is made of actors. autosave.md, undo.md and notifications.md in docs/recipes quote it.
package notes

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Notebook has the notes of a team.
type Notebook struct {
	About About
	Notes []Note // oldest first, with those that can still be restored
	Count int    // of all notes so far, for their ids
}

// About describes a notebook.
type About struct {
	Title   string `json:"title"`
	Purpose string `json:"purpose"`
}

// Validate runs before each save.
func (a About) Validate(p *actors.Problems) {
	p.Check("title", strings.TrimSpace(a.Title) != "", "no_title", "Enter a title.")
}

// Note is one entry of a notebook.
type Note struct {
	ID        string
	Text      string
	DeletedAt time.Time // zero unless it is deleted
}

// NewNote is the input of Add.
type NewNote struct {
	Text   string `json:"text"`
	For    string `json:"for"` // the user to notify, or ""
	Author string `json:"author" form:"server"`
}

// Validate keeps the notebook's state small.
func (in NewNote) Validate(p *actors.Problems) {
	p.Check("text", strings.TrimSpace(in.Text) != "" && len(in.Text) <= 1000, "length", "Enter a text of at most 1,000 bytes.")
}

// NoteID names the note that a message is about.
type NoteID struct {
	ID string `json:"id"`
}

const (
	maxNotes = 200
	undoTime = time.Minute
)

var (
	Notebooks = actors.Define("notebook", func() Notebook { return Notebook{About: About{Title: "Notes"}} })
	Describe  = actors.Command(Notebooks, "describe", (*Notebook).Describe)
	Add       = actors.Command(Notebooks, "add", (*Notebook).Add)
	Delete    = actors.Command(Notebooks, "delete", (*Notebook).Delete)
	Restore   = actors.Command(Notebooks, "restore", (*Notebook).Restore)
	Purge     = actors.Command(Notebooks, "purge", (*Notebook).Purge)
	Clear     = actors.BareCommand(Notebooks, "clear", (*Notebook).Clear)

	Description = actors.Observable(Notebooks, "about", func(n Notebook) About { return n.About })
	AllNotes    = actors.Observable(Notebooks, "notes", func(n Notebook) []Note { return n.Notes })
)

// Describe stores what the user has changed.
func (n *Notebook) Describe(_ *actors.Turn[Notebook], edit actors.Edit[About]) error {
	return edit.Apply(&n.About)
}

// Add stores a note, and notifies the user that it is for.
func (n *Notebook) Add(t *actors.Turn[Notebook], in NewNote) error {
	if len(n.Notes) >= maxNotes {
		return actors.Reject("full", "This notebook is full.")
	}
	n.Count++
	n.Notes = append(n.Notes, Note{ID: strconv.Itoa(n.Count), Text: in.Text})
	if in.For != "" {
		Notify.Send(t, Inboxes.Ref(in.For), in.Author+" has left you a note.")
	}
	return nil
}

// Delete hides a note, which can be restored for undoTime.
func (n *Notebook) Delete(t *actors.Turn[Notebook], in NoteID) error {
	if note := n.find(in.ID); note != nil {
		note.DeletedAt = t.Now()
		Purge.Schedule(t, actors.In(undoTime), in, actors.Key(in.ID))
	}
	return nil
}

// Restore undoes Delete.
func (n *Notebook) Restore(_ *actors.Turn[Notebook], in NoteID) error {
	note := n.find(in.ID)
	if note == nil {
		return actors.Reject("gone", "This note cannot be restored any more.")
	}
	note.DeletedAt = time.Time{}
	return nil
}

// Purge removes a deleted note permanently, unless it was restored since its reminder was scheduled.
func (n *Notebook) Purge(t *actors.Turn[Notebook], in NoteID) error {
	n.Notes = slices.DeleteFunc(n.Notes, func(note Note) bool {
		return note.ID == in.ID && !note.DeletedAt.IsZero() && t.Now().Sub(note.DeletedAt) >= undoTime
	})
	return nil
}

// Clear removes all notes permanently.
func (n *Notebook) Clear(*actors.Turn[Notebook]) error {
	n.Notes = nil
	return nil
}

// find returns the note with an id, or nil.
func (n *Notebook) find(id string) *Note {
	if i := slices.IndexFunc(n.Notes, func(note Note) bool { return note.ID == id }); i >= 0 {
		return &n.Notes[i]
	}
	return nil
}
