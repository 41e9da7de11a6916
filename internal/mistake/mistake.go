// Package mistake reports what a developer has to change in an application's code.
//
// [Report] logs a mistake once. Under "lockstep dev" it also sends the mistake to that command, whose proxy shows it in open pages. This
// package never writes to a response, so the visitors of a deployed program cannot see a mistake.
//
// The package also records where the application has defined its types, jobs and rules, and which of them it has configured.
package mistake

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
)

// Mistake is one thing to repair. Its Text and its Subject identify it. No field may contain arguments, states, entries or tokens.
type Mistake struct {
	Text    string // what is wrong, a colon, and the fix
	Subject string // the name of the query, the form or the like; "" if one repair serves all
	Attrs   []any  // keys and values, as for slog
	Stack   Stack  // leads to the application's line, or is nil
	Literal string // a string that this line probably contains; it tells the line from those of helper functions

	// IsCertain means that no program does this on purpose. The log then has an error instead of a warning, and pages cannot dismiss it.
	IsCertain bool
}

// Report calls [Show] and [Log].
func Report(ctx context.Context, log *slog.Logger, m Mistake) {
	Show(m)
	Log(ctx, log, m)
}

// Log logs a mistake unless log already has it. Use it instead of [Report] if a visitor of a correct program can cause the same symptom.
func Log(ctx context.Context, log *slog.Logger, m Mistake) {
	if !logged.add(occurrence{log, m.Text, m.Subject, m.IsCertain}) {
		return
	}
	level, attrs := slog.LevelWarn, m.Attrs
	if m.IsCertain {
		level = slog.LevelError
	}
	if lines := m.Stack.lines(); len(lines) > 0 {
		attrs = append(slices.Clip(attrs), "at", lines[0])
	}
	log.Log(ctx, level, m.Text, attrs...)
}

// Errorf returns the error for a mistake that fails the current call, and shows it with the line of that call. The receiver of the error logs it.
func Errorf(format string, args ...any) error {
	err := fmt.Errorf(format, args...)
	Show(Mistake{Text: err.Error(), Stack: Here(), IsCertain: true})
	return err
}

// maxOccurrences limits the memory of a program that makes up names or loggers. Beyond it, mistakes are reported again.
const maxOccurrences = 1000

var logged, shown occurrences

// occurrence is a mistake in one log, or with a nil log, in the pages.
type occurrence struct {
	log           *slog.Logger
	text, subject string
	isCertain     bool
}

// occurrences is a set that is safe for concurrent use.
type occurrences struct {
	mu  sync.Mutex
	has map[occurrence]bool
}

// add reports whether o is new.
func (s *occurrences) add(o occurrence) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.has[o] {
		return false
	}
	if s.has == nil || len(s.has) == maxOccurrences {
		s.has = map[occurrence]bool{}
	}
	s.has[o] = true
	return true
}

// remove reports whether the set had o.
func (s *occurrences) remove(o occurrence) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	had := s.has[o]
	delete(s.has, o)
	return had
}
