package queries

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// Finding the tables of a read costs further statements. So a deployed program checks the reads that execute a new statement, and a sample
// of the others: the tables of a statement can depend on its arguments, and on the definition of a view.
const (
	maxStatements = 1000             // that are remembered for a query; further ones are left to the sample
	checkInterval = 10 * time.Second // of the sample
)

// tableChecks chooses the reads of a query that are checked for tables which it does not list.
type tableChecks struct {
	failureLogged atomic.Bool

	mu      sync.Mutex
	checked map[uint64]bool // by statementID
	last    time.Time
}

// take reports whether a read that has executed these statements must be checked.
func (c *tableChecks) take(texts []string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	isNew := func(text string) bool { return !c.checked[statementID(text)] }
	if time.Since(c.last) < checkInterval && (len(c.checked) >= maxStatements || !slices.ContainsFunc(texts, isNew)) {
		return false
	}
	c.last = time.Now()
	return true
}

// remember records the statements of a read whose check has succeeded.
func (c *tableChecks) remember(texts []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.checked == nil {
		c.checked = map[uint64]bool{}
	}
	for _, text := range texts {
		if len(c.checked) < maxStatements {
			c.checked[statementID(text)] = true
		}
	}
}

// statementID is the FNV-1a hash of a statement without its numbers, placeholders, commas and spaces. So the texts that a query builder
// makes for each limit and each length of a list count as one.
func statementID(text string) uint64 {
	id, inName := uint64(14695981039346656037), false
	for _, c := range []byte(text) {
		switch isDigit := '0' <= c && c <= '9'; {
		case c == ' ' || c == ',' || c == '?':
			inName = false
		case inName || !isDigit && c != '$':
			id = (id ^ uint64(c)) * 1099511628211
			inName = isDigit || c >= 'A' || c == '"' || c == '$' || c == '.'
		}
	}
	return id
}

// needsChecks reports whether the reads of the query are checked. A query without tables can choose to rely on Every or on a topic.
func (q *Query) needsChecks() bool {
	return slices.ContainsFunc(q.tables, hasTrigger) || len(q.tables) == 0 && q.LiveQuery.Every == 0
}

// checkTables compares the tables that a read has used with those that its query lists. The query is polled from then on if one is missing.
func (e *Engine) checkTables(q *Query, used []string) error {
	unlisted := slices.DeleteFunc(used, func(name string) bool { return slices.Contains(q.LiveQuery.Tables, name) })
	if len(unlisted) == 0 {
		return nil
	}
	e.mu.Lock()
	isFirst := len(q.unlisted) == 0
	q.unlisted = slices.Compact(slices.Sorted(slices.Values(slices.Concat(q.unlisted, unlisted))))
	if isFirst {
		e.findUncounted()
	}
	e.mu.Unlock()
	if e.cfg.Strict {
		return fmt.Errorf("it reads %q, so a deployed program would have to poll it: add that to the tables in livequery.New", unlisted)
	}
	m := q.mistakeAbout(unlisted, "a live query reads tables that it does not list, so it is polled: add them in livequery.New")
	m.IsCertain = true
	mistake.Report(e.ctx, e.cfg.Logger, m)
	return nil
}

// mistakeAbout returns a mistake in the query's use of tables, with the line of its definition.
func (q *Query) mistakeAbout(tables []string, text string) mistake.Mistake {
	return mistake.Mistake{
		Text: text, Subject: fmt.Sprint(q.Name, tables), Attrs: []any{"query", q.Name, "tables", tables},
		Stack: mistake.Definition{Kind: mistake.LiveQuery, Name: q.Name}.Stack(), Literal: q.Name,
	}
}
