// Package migrating lets the process that runs sqldb.Migrate describe its migration to other processes. It needs no table.
//
// On PostgreSQL, the session that holds the migration lock sends its Status as a comment, which others read in pg_stat_activity. That
// works behind PgBouncer, and the status ends with the lock.
package migrating

import (
	"encoding/json"
	"strings"
)

// Lock is the id of the advisory lock on PostgreSQL. It must not change, because other builds on the same database take it too.
const Lock int64 = 7_461_820_395

const commentPrefix = "-- lockstep migration "

// Status describes a migration in progress. Other builds read its JSON.
type Status struct {
	File    string `json:"file,omitempty"`    // "" if the application has not named it
	Blocker string `json:"blocker,omitempty"` // what it waits for, in words; "" if it does not wait
	Unknown bool   `json:"-"`                 // the process has sent no status, or this account may not read it
}

// Comment returns the status as one line of SQL that does nothing.
func (s Status) Comment() string {
	encoded, _ := json.Marshal(s) // strings cannot fail, and their line breaks are escaped
	return commentPrefix + string(encoded)
}

// Parse returns the status in a result of Comment. For any other text, the status is Unknown.
func Parse(comment string) (s Status) {
	encoded, ok := strings.CutPrefix(comment, commentPrefix)
	if !ok || json.Unmarshal([]byte(encoded), &s) != nil {
		return Status{Unknown: true}
	}
	return s
}

// String returns a sentence for operators.
func (s Status) String() string {
	subject := "a migration"
	if s.File != "" {
		subject = "the migration " + s.File
	}
	switch {
	case s.Unknown:
		return "a process is migrating the database: if that takes long, see its log"
	case s.Blocker != "":
		return subject + " waits for " + s.Blocker
	}
	return subject + " is running"
}
