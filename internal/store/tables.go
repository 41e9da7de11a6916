package store

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
)

// Tables reads the application's own tables for live queries, and detects changes to them.
//
// Triggers add a random positive step to a named counter, in the transaction that changes the rows. A counter only grows, so two
// snapshots with the same sum of a table's counters contain the same rows (Q2, Q3).
type Tables interface {
	ExactKeys

	// CountersOf returns the names of the counters whose sum follows a table. If the table has a Key, the sum follows the rows with
	// that key value (an integer, a text or a UUID, as text), and those of the other keys that share its counter. It executes no statement.
	CountersOf(t Table, key string) []string
	// Counters reads counters and the clock in one statement.
	Counters(ctx context.Context, names []string) (Counters, error)
	// ReadRows reads counters and calls r.Read in one read-only snapshot. Its statements end with ctx. If r.Read fails, ReadRows
	// returns that error unchanged, together with the counters.
	ReadRows(ctx context.Context, r RowsRead) (RowsResult, error)
	// RowReaders returns how many calls of ReadRows may run at once: the QueryConnections of the driver's Config. They leave
	// connections for all other methods (Q15), unless there is only one, as with SQLite in memory.
	RowReaders() int
	// MarkChanged counts a change of a topic, or of all rows of a table, in an application's transaction. The error is
	// actors.ErrForeignTransaction for a transaction of another database, and *InvalidTable for a bad name.
	MarkChanged(ctx context.Context, tx actors.Tx, name string) error
	// MergeCounters combines the rows that sessions have left in the table of counters. It changes no sum (Q16).
	MergeCounters(ctx context.Context) error

	// Triggers returns the DDL of all triggers that the tables need, installed or not. Topics and repeated tables are skipped.
	Triggers(ctx context.Context, tables []Table) ([]Trigger, error)
	// MissingTriggers is like Triggers, but omits the triggers that are installed, enabled and up to date. Both omit a relation
	// without triggers, such as a materialized view, once MarkChanged has named it.
	MissingTriggers(ctx context.Context, tables []Table) ([]Trigger, error)
	// InstallTriggers creates the missing triggers. It waits only briefly for a table's lock, five times. If it fails for a table,
	// it continues with the others and returns all errors.
	InstallTriggers(ctx context.Context, tables []Table) error
	// UnusedTriggers returns the DDL that drops the triggers of this store that the tables do not need. DropTriggers executes it.
	UnusedTriggers(ctx context.Context, tables []Table) ([]Trigger, error)
	DropTriggers(ctx context.Context, keep []Table) error
}

// Table is a table that live queries follow. The same table may be followed without a key and by several keys at once.
type Table struct {
	// Name is spelled as in the database's catalog, without quotes: "orders", or "sales.orders" on PostgreSQL. A name with a colon,
	// such as "topic:prices", is a topic: it has no trigger and changes only by MarkChanged.
	Name string
	// Key is the column by whose value changes are counted, or empty.
	Key string
	// Exact selects the triggers and counters that report which keys have changed. It needs a Key. The runtime sets it itself.
	// Without it, the keys are spread over 256 counters, as by the triggers that release 0.5 has installed.
	Exact bool
}

// IsTopic reports whether t names a topic and not a table.
func (t Table) IsTopic() bool { return strings.Contains(t.Name, ":") }

const (
	maxIdentifier = 63
	maxTopic      = 191
)

// identifier matches a name that needs no escaping in quotes or in a string. A slash separates the parts of a counter's name, and braces
// are placeholders in the texts of triggers.
var identifier = regexp.MustCompile("^[^'\"`\\\\/{}\\p{Cc}]+$")

// Validate returns an *InvalidTable if the name or the key is not allowed. Valid names of tables and columns contain no quotes.
func (t Table) Validate() error {
	if t.IsTopic() {
		if len(t.Name) > maxTopic || !utf8.ValidString(t.Name) || strings.ContainsRune(t.Name, 0) {
			return &InvalidTable{t, fmt.Sprintf("a topic has at most %d bytes of UTF-8 without NUL", maxTopic)}
		}
		return nil
	}
	names := strings.SplitN(t.Name, ".", 2)
	if t.Key != "" {
		names = append(names, t.Key)
	}
	for _, name := range names {
		if len(name) > maxIdentifier || !utf8.ValidString(name) || !identifier.MatchString(name) {
			return &InvalidTable{t, fmt.Sprintf(
				"%q must have 1 to %d bytes of UTF-8, without quotes, slashes, backslashes, braces and control characters", name, maxIdentifier)}
		}
	}
	return nil
}

// InvalidTable reports a table whose changes cannot be counted.
type InvalidTable struct {
	Table  Table
	Reason string
}

func (e *InvalidTable) Error() string { return fmt.Sprintf("table %q: %s", e.Table.Name, e.Reason) }

// Counters are the values of change counters in one snapshot.
type Counters struct {
	Now  time.Time        // the database's clock
	Sums map[string]int64 // by name; a counter that has never counted is absent
}

// RowsRead is one read of a live query.
type RowsRead struct {
	Counters []string // names, from CountersOf
	SQL      bool     // Read needs a *sql.Tx on PostgreSQL too
	// Read gets a pgx.Tx on PostgreSQL and a *sql.Tx otherwise. It is called at most once, and must not panic or keep tx.
	Read func(ctx context.Context, tx any) error
	// FindTables is called if Read has succeeded, with the texts of its statements. It reports whether to fill RowsResult.Tables (Q13).
	// It may be nil.
	FindTables func(texts []string) bool
}

// RowsResult is the result of ReadRows.
type RowsResult struct {
	Counters Counters
	// Tables are the sorted base tables that Read used, also through views, without those of the store. A table that has counters
	// in the RowsRead is spelled as it is there, and no other table is, even if Read has changed the search path.
	// The list is empty if Read failed.
	Tables []string
	// WithoutTenant are those tables whose row-level security probably hid rows by mistake: a policy depends on the session, the pool has
	// a hook that could set it up, and Read has changed neither the role nor a setting. Only PostgreSQL fills it, with FindTables.
	WithoutTenant []string
}

// Trigger is the DDL that creates or drops the triggers for one table and key.
type Trigger struct {
	Table      string
	Key        string
	Statements []string // without a final semicolon; each can be executed again
	// Problem is the reason why the table cannot have triggers, such as "it does not exist". There are no statements then.
	Problem string
}
