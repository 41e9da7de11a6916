package store

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// MaxErrorKind is how many bytes of an error's kind a dead letter keeps, so that all databases can index it.
const MaxErrorKind = 191

// Letters finds dead letters for operators (O2, O8). A letter is open until it is retried.
type Letters interface {
	// Causes returns the causes of all open letters, in the order of their bytes. It reads one index entry for each.
	Causes(ctx context.Context) ([]Cause, error)
	// CountLetters counts the open letters of each of p.Causes in the page's range, each up to p.Limit.
	CountLetters(ctx context.Context, p LetterPage) ([]LetterCount, error)
	// ListLetters reads a page of dead letters.
	ListLetters(ctx context.Context, p LetterPage) ([]Letter, error)
	// DeadLetter reads one with its arguments and error text. The outcome is Missing if there is none.
	DeadLetter(ctx context.Context, id string) (DeadLetter, Outcome, error)
}

// Cause is what dead letters have in common that probably failed for the same reason.
type Cause struct {
	Type      string `json:"type"`
	Operation string `json:"operation"`
	ErrorKind string `json:"error_kind"`
}

// LetterCount counts the letters of a cause. First and Last are exact also if the count stopped at its limit.
type LetterCount struct {
	Cause
	Count       int
	First, Last time.Time
}

// Letter is a dead letter without its content.
type Letter struct {
	Position // when it failed, and its id
	Cause
	ActorID     string
	Sequence    int64
	Attempts    int
	EnqueuedAt  time.Time
	Replacement string
	Pending     int // unfinished messages of its actor; only in OldestOfCauses
}

// LetterList names a list of dead letters.
type LetterList int

const (
	NewestOfCauses LetterList = iota // open letters of the page's causes
	OldestOfCauses
	// For the next two, the page has one cause, whose empty fields match all. Letters that do not match are read and skipped.
	NewestOpen
	NewestWithRetried
)

// LetterPage selects the dead letters between two positions, which are not included. A zero position is no bound.
type LetterPage struct {
	List     LetterList
	Causes   []Cause
	From, To Position
	Limit    int
}

// Merge returns the page, given the first Limit letters of each of its causes.
func (p *LetterPage) Merge(letters []Letter) []Letter {
	slices.SortFunc(letters, func(a, b Letter) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) })
	if p.List != OldestOfCauses {
		slices.Reverse(letters)
	}
	return letters[:min(len(letters), p.Limit)]
}
