package queries

import (
	"maps"
	"slices"
	"strings"
)

// manyReads is the number of reads after one change of a table beyond which the log recommends a key.
const manyReads = 500

// causes counts the reads that one poll has planned, by the changed table and by the query that follows it without a key.
type causes map[string]map[string]int

// add counts the next read of a result. engine.mu is held.
func (c causes) add(r *result) {
	var last string // a table has two counters
	for _, w := range r.watches {
		if table := w.table; table.Key == "" && table.Name != last && w.has != unknown && w.has < w.needs {
			if c[table.Name] == nil {
				c[table.Name] = map[string]int{}
			}
			c[table.Name][r.query.Name]++
			last = table.Name
		}
	}
}

// recommendKeys logs each table that has caused many reads, unless it was logged before.
func (e *Engine) recommendKeys(found causes) {
	for table, queries := range found {
		reads := 0
		for _, n := range queries {
			reads += n
		}
		if reads > manyReads && !e.recommended[table] {
			e.recommended[table] = true
			e.cfg.Logger.Warn("one change caused many reads of a live query: if each reads its own rows of the table, declare that with Query.Key",
				"query", strings.Join(slices.Sorted(maps.Keys(queries)), ","), "reads", reads, "table", table)
		}
	}
}
