package tables

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Catalog is the schema of one database.
type Catalog interface {
	// Define returns the triggers that a valid table needs. The error is a *store.InvalidTable if it cannot have any.
	Define(ctx context.Context, t store.Table) ([]Definition, error)
	// Works reports whether a trigger is installed on its table and counts changes.
	Works(ctx context.Context, d Definition) (bool, error)
	// List returns the installed triggers of this store.
	List(ctx context.Context) ([]Installed, error)
	// Execute executes DDL, and then counts a change of the table, which may have been written while it had no trigger. The error
	// wraps store.ErrTransient if the table was locked or another process interfered.
	Execute(ctx context.Context, t store.Trigger) error
}

// ID identifies a trigger by its name and by the table that it is on, as the catalog spells it.
type ID struct{ Name, On string }

// Definition is a trigger that a table needs.
type Definition struct {
	ID
	Create   []string
	Function string // that it executes, without its schema; empty if triggers have bodies of their own
	Replica  bool   // it fires for replicated changes, and not for the others
	Replaces string // the name of the trigger that counts the same key in buckets; only PostgreSQL sets it
	Counters string // the table in which its function counts; empty without a function
}

// Installed is a trigger in the database.
type Installed struct {
	ID
	Namesake     string // the table that the store finds under the name of On without its schema; may be empty
	Drop         string
	Function     string // as in Definition
	DropFunction string // executed after the last trigger that uses the function was dropped; may be empty
}

// Reasons of a *store.InvalidTable.
const (
	NoTable   = "it does not exist in the store's database"
	NoTrigger = "it is a view or another relation without triggers: list the tables that it reads, or " + markIt
	Elsewhere = "it is in another database: " + markIt

	markIt   = "call MarkChanged after each change, which ends this warning"
	wasTable = ". A table had this name before, so first delete its rows in the store's tables of row and key changes: those whose source is %q or begins with %q"
)

// RequireMark returns the error of Define for a relation whose changes only MarkChanged can count. It returns nil once the relation
// has a counter, which shows that the application marks it. That shows nothing if triggers have counted under the same name.
func RequireMark(ctx context.Context, db store.Tables, t store.Table, reason string) error {
	names := []string{t.Name, Counter(store.Table{Name: t.Name})}
	if t.Key != "" {
		names = append(names, buckets(t)...)
	}
	if t.Exact {
		names = append(names, keyCounters(t, "")...)
	}
	counters, err := db.Counters(ctx, names)
	if err != nil {
		return err
	}
	_, isMarked := counters.Sums[t.Name]
	delete(counters.Sums, t.Name)
	if len(counters.Sums) > 0 {
		reason += fmt.Sprintf(wasTable, t.Name, t.Name+"/")
	} else if isMarked {
		return nil
	}
	return &store.InvalidTable{Table: t, Reason: reason}
}

// NoColumn returns the error for a table that lacks its key column.
func NoColumn(t store.Table) error {
	return &store.InvalidTable{Table: t, Reason: fmt.Sprintf("it has no column %q", t.Key)}
}

var (
	separators = regexp.MustCompile(`[^a-z0-9]+`)
	nameSuffix = regexp.MustCompile(`^live_\w*_[0-9a-f]{8}$`)
)

// Name returns a name of at most 63 bytes for a trigger or function, which needs no quotes. It ends with a hash of the definition,
// so an outdated trigger has another name, and a migration tool may reformat the text.
func Name(prefix, definition string, words ...string) string {
	name := prefix + "live_" + separators.ReplaceAllString(strings.ToLower(strings.TrimSpace(strings.Join(words, " "))), "_")
	hash := sha256.Sum256([]byte(definition))
	return fmt.Sprintf("%s_%x", name[:min(len(name), 54)], hash[:4])
}

// IsName reports whether Name can have returned name.
func IsName(prefix, name string) bool {
	rest, ok := strings.CutPrefix(name, prefix)
	return ok && nameSuffix.MatchString(rest)
}

// All implements Triggers of store.Tables.
func All(ctx context.Context, c Catalog, list []store.Table) ([]store.Trigger, error) {
	return plan(ctx, c, list, func(context.Context, Definition) (bool, error) { return false, nil })
}

// Missing implements MissingTriggers of store.Tables.
func Missing(ctx context.Context, c Catalog, list []store.Table) ([]store.Trigger, error) {
	return plan(ctx, c, list, c.Works)
}

// plan returns the DDL of the tables' triggers, without those for which omit reports true.
func plan(ctx context.Context, c Catalog, list []store.Table, omit func(context.Context, Definition) (bool, error)) ([]store.Trigger, error) {
	var triggers []store.Trigger
	for _, t := range distinct(list) {
		definitions, problem, err := define(ctx, c, t)
		if err != nil {
			return nil, err
		}
		trigger := store.Trigger{Table: t.Name, Key: t.Key, Problem: problem}
		for _, d := range definitions {
			omitted, err := omit(ctx, d)
			if err != nil {
				return nil, err
			}
			for _, statement := range d.Create {
				if !omitted && !slices.Contains(trigger.Statements, statement) {
					trigger.Statements = append(trigger.Statements, statement)
				}
			}
		}
		if problem != "" || len(trigger.Statements) > 0 {
			triggers = append(triggers, trigger)
		}
	}
	return triggers, nil
}

// distinct returns the list without topics and repetitions.
func distinct(list []store.Table) (tables []store.Table) {
	for _, t := range list {
		if !t.IsTopic() && !slices.Contains(tables, t) {
			tables = append(tables, t)
		}
	}
	return tables
}

func define(ctx context.Context, c Catalog, t store.Table) (definitions []Definition, problem string, err error) {
	if err = t.Validate(); err == nil {
		definitions, err = c.Define(ctx, t)
	}
	if invalid, ok := errors.AsType[*store.InvalidTable](err); ok {
		return nil, invalid.Reason, nil
	}
	return definitions, "", err
}

// Install implements InstallTriggers of store.Tables.
func Install(ctx context.Context, c Catalog, list []store.Table) error {
	var problems []error
	for _, t := range distinct(list) {
		problems = append(problems, retry(ctx, func() error { return install(ctx, c, t) }))
	}
	return errors.Join(problems...)
}

func install(ctx context.Context, c Catalog, t store.Table) error {
	missing, err := Missing(ctx, c, []store.Table{t})
	if err != nil || len(missing) == 0 {
		return err
	}
	if problem := missing[0].Problem; problem != "" {
		return &store.InvalidTable{Table: t, Reason: problem}
	}
	return c.Execute(ctx, missing[0])
}

// Unused implements UnusedTriggers of store.Tables. It drops nothing that the DDL of Missing creates, so the two can be executed in any
// order. That matters after a table was renamed and replaced: a function is then used by the triggers of both tables. Triggers without
// functions have names that are unique in the database, and the DDL of Missing moves them to the new table.
//
// It keeps the copies of a needed trigger on tables of the same name in other schemas, which a migration for each tenant creates.
func Unused(ctx context.Context, c Catalog, list []store.Table) ([]store.Trigger, error) {
	needed, names, functions := map[ID]bool{}, map[string]bool{}, map[string]bool{}
	for _, t := range distinct(list) {
		definitions, _, err := define(ctx, c, t)
		if err != nil {
			return nil, err
		}
		for _, d := range definitions {
			needed[d.ID], names[d.Name], functions[d.Function] = true, true, true
		}
	}
	installed, err := c.List(ctx)
	if err != nil {
		return nil, err
	}
	users := map[string]int{} // of each function
	for _, trigger := range installed {
		users[trigger.DropFunction]++
	}
	var unused []store.Trigger
	for _, trigger := range installed {
		if needed[trigger.ID] || needed[ID{trigger.Name, trigger.Namesake}] || trigger.Function == "" && names[trigger.Name] {
			continue
		}
		if len(unused) == 0 || unused[len(unused)-1].Table != trigger.On {
			unused = append(unused, store.Trigger{Table: trigger.On})
		}
		last := &unused[len(unused)-1]
		last.Statements = append(last.Statements, trigger.Drop)
		if users[trigger.DropFunction]--; users[trigger.DropFunction] == 0 && trigger.DropFunction != "" && !functions[trigger.Function] {
			last.Statements = append(last.Statements, trigger.DropFunction)
		}
	}
	return unused, nil
}

// Drop implements DropTriggers of store.Tables.
func Drop(ctx context.Context, c Catalog, keep []store.Table) error {
	unused, err := Unused(ctx, c, keep)
	for _, t := range unused {
		err = errors.Join(err, retry(ctx, func() error { return c.Execute(ctx, t) }))
	}
	return err
}

const (
	tries = 5
	pause = 200 * time.Millisecond // lets the writers proceed that queued behind the DDL
)

// retry calls f again after transient errors.
func retry(ctx context.Context, f func() error) error {
	for try := 1; ; try++ {
		err := f()
		if try == tries || !errors.Is(err, store.ErrTransient) {
			return err
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return err
		}
	}
}
