// Package lock has the error of a transaction that has waited for a lock. The drivers return it, and the overview of problems recognizes it.
package lock

import (
	"fmt"
	"strings"
)

// Wait is the error of a transaction that has run out of time, and was seen to wait for a lock.
type Wait struct {
	Holder  string // the session, without its statement; "" if the database does not show it
	IsGuess bool   // the database has only shown that a statement was running while some transaction waited
	Limit   error  // the error of the time limit
}

const (
	waited  = "waited for a lock"
	guessed = "probably " + waited
)

func (e *Wait) Error() string {
	switch {
	case e.IsGuess:
		return fmt.Sprintf("%s of another session: %v", guessed, e.Limit)
	case e.Holder == "":
		return fmt.Sprintf("%s of another session: %v", waited, e.Limit)
	}
	return fmt.Sprintf("%s held by %s: %v", waited, e.Holder, e.Limit)
}

// Unwrap returns a list, so that the kind of the error is Kind and not that of Limit.
func (e *Wait) Unwrap() []error { return []error{e.Limit} }

// Kind is the kind of a *Wait in events, messages and dead letters.
const Kind = "*lock.Wait"

// signs are the words with which a *Wait, SQLite, its driver, MySQL and PostgreSQL end a wait for a lock.
var signs = []string{waited, "database is locked", "wait for the writer", "lock wait timeout", "due to lock timeout"}

// Sentence returns what operators are told if an error is about a lock, or "". It quotes nothing of the text, which may be "".
func Sentence(errorKind, errorText string) string {
	errorText = strings.ToLower(errorText)
	if strings.Contains(errorText, guessed) {
		return "Its transaction probably waited for a lock that another one held."
	}
	isWait := errorKind == Kind
	for _, sign := range signs {
		isWait = isWait || strings.Contains(errorText, sign)
	}
	if !isWait {
		return ""
	}
	return "Its transaction waited for a lock that another one held."
}
