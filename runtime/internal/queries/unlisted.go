package queries

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// Finding the tables of a read costs further statements, so a deployed program checks only a sample of each query's reads.
const (
	firstChecks   = 20               // reads that are all checked
	checkInterval = 10 * time.Second // between later checks
)

// tableChecks chooses the reads of a query that are checked for tables which it does not list.
type tableChecks struct {
	failureLogged atomic.Bool

	mu    sync.Mutex
	count int
	last  time.Time
}

// take reports whether a check is due, and counts it if so.
func (c *tableChecks) take() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.count >= firstChecks && time.Since(c.last) < checkInterval {
		return false
	}
	c.count, c.last = c.count+1, time.Now()
	return true
}

// checkTables compares the tables that a read has used with those that its query lists.
func (e *Engine) checkTables(q *Query, used []string) error {
	unlisted := slices.DeleteFunc(used, func(name string) bool { return slices.Contains(q.LiveQuery.Tables, name) })
	if len(unlisted) == 0 {
		return nil
	}
	if e.cfg.Strict {
		return fmt.Errorf("it reads %q, whose changes its pages would miss: add that to the tables in livequery.New", unlisted)
	}
	m := q.mistakeAbout(unlisted, "a live query reads tables whose changes its pages miss: add them in livequery.New")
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
