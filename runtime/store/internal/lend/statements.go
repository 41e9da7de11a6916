package lend

import (
	"database/sql"
	"database/sql/driver"
	"maps"
	"slices"
	"sync"
)

// Statements records what a borrower has executed. It is safe for concurrent use, because a borrower may keep its transaction by mistake.
// A nil *Statements records nothing.
type Statements struct {
	mu     sync.Mutex
	byText map[string]statement
}

type statement struct {
	isQuery bool
	args    []any // of the last execution of a query
}

// Add records a statement that Queries does not return.
func (s *Statements) Add(text string) { s.set(text, statement{}) }

func (s *Statements) addQuery(text string, values []driver.NamedValue) {
	if s == nil {
		return
	}
	args := make([]any, len(values))
	for i, v := range values {
		args[i] = sql.Named(v.Name, v.Value)
	}
	s.set(text, statement{isQuery: true, args: args})
}

func (s *Statements) set(text string, st statement) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byText == nil {
		s.byText = map[string]statement{}
	}
	if st.isQuery || !s.byText[text].isQuery {
		s.byText[text] = st
	}
}

// Texts returns the text of each statement once.
func (s *Statements) Texts() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Keys(s.byText))
}

// Queries returns the statements that were executed for their rows, each with the arguments of its last execution.
func (s *Statements) Queries() map[string][]any {
	s.mu.Lock()
	defer s.mu.Unlock()
	queries := map[string][]any{}
	for text, st := range s.byText {
		if st.isQuery {
			queries[text] = st.args
		}
	}
	return queries
}
