package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
)

// Board is the state of the actor that keeps the notes.
type Board struct {
	Notes []Note `json:"notes"` // the last maxNotes, newest first
}

// Note is a note on the board. It is also the input of both messages: Write uses the author and the text, Remove the author and the id.
type Note struct {
	ID     string `json:"id"`
	Author string `json:"author" form:"server"`
	Text   string `json:"text"`
}

const (
	maxNotes   = 100 // the whole state is stored with each message, so it has to stay small
	maxLetters = 200
)

var (
	Boards = actors.Define("board", func() Board { return Board{} })
	Write  = actors.Command(Boards, "write", (*Board).Write)
	Remove = actors.Command(Boards, "remove", (*Board).Remove)
	Notes  = actors.Observable(Boards, "notes", func(b Board) []Note { return b.Notes })

	board = Boards.Ref("main") // this application has only one
)

// boardRules let all visitors read the board. Only signed-in users can change it, and only in their own name.
var boardRules = []actors.Rule{
	Boards.Public(),
	Write.Senders(isAuthor),
	Remove.Senders(isAuthor),
}

func isAuthor(ctx context.Context, _ string, in Note) error {
	return actors.AllowIf(in.Author != "" && in.Author == userOf(ctx))
}

// Write adds a note. If it rejects the note, the form shows the reason and keeps the visitor's text.
func (b *Board) Write(t *actors.Turn[Board], in Note) error {
	in.Text = strings.TrimSpace(in.Text)
	if n := utf8.RuneCountInString(in.Text); n == 0 || n > maxLetters {
		return actors.Reject("length", fmt.Sprintf("A note has 1 to %d characters. Yours has %d.", maxLetters, n))
	}
	in.ID = t.MessageID() // a visitor could have sent an id that exists
	b.Notes = slices.Insert(b.Notes, 0, in)
	b.Notes = b.Notes[:min(len(b.Notes), maxNotes)]
	return nil
}

// Remove removes a note of the author who sends the message. A rule cannot check this, because it does not know the notes.
func (b *Board) Remove(_ *actors.Turn[Board], in Note) error {
	i := slices.IndexFunc(b.Notes, func(n Note) bool { return n.ID == in.ID && n.Author == in.Author })
	if i < 0 {
		return actors.Reject("not_found", "You have no such note.")
	}
	b.Notes = slices.Delete(b.Notes, i, i+1)
	return nil
}
