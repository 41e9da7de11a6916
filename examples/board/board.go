package main

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
)

const maxCards = 100 // the whole state is stored with each message, so it has to stay small

var (
	columnNames = [...]string{"To do", "Doing", "Done"}
	labelNames  = []string{"Design", "Purchase", "Urgent"}
)

// Board is the state of the actor that keeps one board.
type Board struct {
	Name    string  `json:"name"` // "" until the board is created
	Columns Columns `json:"columns"`
}

// Columns has the cards of each column, from top to bottom.
type Columns [len(columnNames)][]Card

// Card is a card on a board.
type Card struct {
	CardInput
	IsDue bool `json:"is_due"` // its reminder has fired
}

// CardInput is what the dialog of a card sends.
type CardInput struct {
	ID      string      `json:"id"` // "" adds a card
	Title   string      `json:"title"`
	Due     *time.Time  `json:"due" label:"Due date"`
	Price   *float64    `json:"price" number:"local"`
	Labels  []string    `json:"labels"`
	Column  int         `json:"column"`
	Picture actors.File `json:"picture" max:"10MB" accept:"image/*"`
	Editor  string      `json:"editor" form:"server"`
}

// Validate runs while the user types, and again at the submit.
func (in CardInput) Validate(p *actors.Problems) {
	checkName(p, "title", in.Title)
	p.Check("price", in.Price == nil || *in.Price >= 0 && *in.Price <= 1e6, "price", "Enter a price from 0 to 1,000,000.")
	for i, label := range in.Labels {
		p.Check("labels", slices.Contains(labelNames, label) && slices.Index(in.Labels, label) == i, "labels", "Choose among these labels.")
	}
}

// BoardInput creates a board.
type BoardInput struct {
	Name string `json:"name"`
}

// Validate checks the name.
func (in BoardInput) Validate(p *actors.Problems) { checkName(p, "name", in.Name) }

// Placement moves a card.
type Placement struct {
	ID       string `json:"id"`
	Column   int    `json:"column"`
	Position int    `json:"position"` // how many cards are above it
}

// CardID names a card.
type CardID struct {
	ID string `json:"id"`
}

func checkName(p *actors.Problems, field, name string) {
	p.Check(field, utf8.RuneCountInString(strings.TrimSpace(name)) >= 3, "too_short", "Enter at least 3 characters.")
	p.Check(field, utf8.RuneCountInString(name) <= 80, "too_long", "Enter at most 80 characters.")
}

var (
	Boards = actors.Define("board", func() Board { return Board{} })
	Create = actors.Command(Boards, "create", (*Board).Create)
	Save   = actors.Command(Boards, "save", (*Board).Save)
	Edit   = actors.Command(Boards, "edit", (*Board).Edit)
	Move   = actors.Command(Boards, "move", (*Board).Move)
	Delete = actors.Command(Boards, "delete", (*Board).Delete)
	Remind = actors.Command(Boards, "remind", (*Board).Remind)

	DeletePicture = actors.Effect[actors.File, actors.None](Boards, "delete_picture")
	BoardColumns  = actors.Observable(Boards, "columns", func(b Board) Columns { return b.Columns })
	BoardCards    = actors.Observable(Boards, "cards", Board.Cards)

	errNoCard = actors.Reject("no_card", "This card has been deleted.")
)

// boardRules let signed-in users see and change all boards. Remind has no rule, because only the board itself sends it.
var boardRules = []actors.Rule{
	Boards.Readers(isSignedIn),
	Save.Senders(fromUser),
	Edit.Senders(fromUser),
	Move.Senders(fromUser),
	Create.Senders(fromManager),
	Delete.Senders(fromManager),
}

// Cards returns all cards, in an order that a move does not change.
func (b Board) Cards() []Card {
	cards := slices.Concat(b.Columns[:]...)
	slices.SortFunc(cards, func(x, y Card) int { return strings.Compare(x.ID, y.ID) })
	return cards
}

// Create names the board and adds it to the directory.
func (b *Board) Create(t *actors.Turn[Board], in BoardInput) error {
	if b.Name != "" {
		return actors.Reject("exists", "This board exists already.")
	}
	b.Name = strings.TrimSpace(in.Name)
	Register.Send(t, directory, Entry{ID: t.ID(), Name: b.Name})
	return nil
}

// Edit sets the fields of a card that the user has changed. If another user has changed one of them too, it changes nothing.
func (b *Board) Edit(t *actors.Turn[Board], edit actors.Edit[CardInput]) error {
	cards, id := b.Cards(), edit.Value().ID
	i := slices.IndexFunc(cards, func(c Card) bool { return c.ID == id })
	if i < 0 {
		return errNoCard
	}
	in := cards[i].CardInput
	if err := edit.Apply(&in); err != nil {
		return err
	}
	return b.Save(t, in)
}

// Save adds a card, or replaces all fields of one. A card keeps its picture unless the input has another one.
func (b *Board) Save(t *actors.Turn[Board], in CardInput) error {
	old, position, exists := b.take(in.ID)
	switch {
	case b.Name == "":
		return actors.Reject("no_board", "This board does not exist.")
	case in.ID != "" && !exists:
		return errNoCard
	case len(b.Cards()) >= maxCards:
		return actors.Reject("full", "A board can have at most 100 cards.")
	}
	card := Card{CardInput: in}
	card.Title = strings.TrimSpace(in.Title)
	if !exists {
		card.ID = t.MessageID()
		notify(t, in.Editor, Notice{Text: "New card: %s", Card: card.Title, Board: Entry{t.ID(), b.Name}})
	}
	if in.Picture.Key == "" {
		card.Picture = old.Picture
	} else if old.Picture.Key != "" && old.Picture.Key != in.Picture.Key {
		DeletePicture.Emit(t, old.Picture)
	}
	switch {
	case in.Due == nil:
		Remind.Cancel(t, actors.Key(card.ID))
	case old.Due != nil && old.Due.Equal(*in.Due):
		card.IsDue = old.IsDue
	default:
		Remind.Schedule(t, actors.At(*in.Due), CardID{card.ID}, actors.Key(card.ID))
	}
	if !exists || old.Column != card.Column {
		position = maxCards
	}
	return b.put(card, position)
}

// Move puts a card into another place.
func (b *Board) Move(_ *actors.Turn[Board], in Placement) error {
	card, _, exists := b.take(in.ID)
	if !exists {
		return errNoCard
	}
	card.Column = in.Column
	return b.put(card, in.Position)
}

// Delete deletes a card with its reminder and its picture.
func (b *Board) Delete(t *actors.Turn[Board], in CardID) error {
	card, _, exists := b.take(in.ID)
	if !exists {
		return errNoCard
	}
	Remind.Cancel(t, actors.Key(card.ID))
	DeletePicture.Emit(t, card.Picture)
	return nil
}

// Remind marks a card as due, and notifies all users unless it is done.
func (b *Board) Remind(t *actors.Turn[Board], in CardID) error {
	card, position, exists := b.take(in.ID)
	if !exists {
		return nil
	}
	card.IsDue = true
	if !card.IsDone() {
		notify(t, "", Notice{Text: "Due now: %s", Card: card.Title, Board: Entry{t.ID(), b.Name}})
	}
	return b.put(card, position)
}

// IsDone reports whether the card is in the last column.
func (c Card) IsDone() bool { return c.Column == len(columnNames)-1 }

// take removes a card from its column. If the message is then rejected, the runtime discards that change.
func (b *Board) take(id string) (card Card, position int, exists bool) {
	for column, cards := range b.Columns {
		if i := slices.IndexFunc(cards, func(c Card) bool { return c.ID == id }); i >= 0 {
			card = cards[i]
			b.Columns[column] = slices.Delete(cards, i, i+1)
			return card, i, true
		}
	}
	return Card{}, 0, false
}

// put inserts a card into its column. The position need not exist, because another user may have taken cards away.
func (b *Board) put(card Card, position int) error {
	if card.Column < 0 || card.Column >= len(b.Columns) {
		return actors.Reject("no_column", "Choose one of the three columns.")
	}
	cards := b.Columns[card.Column]
	b.Columns[card.Column] = slices.Insert(cards, min(max(position, 0), len(cards)), card)
	return nil
}
