// Package records implements the methods of store.Store that are not on the path of a turn, once for all databases: what operators read,
// the audit log, presence, reports and retention. It chooses the statements, names their arguments and reads their rows. A driver has the
// SQL, implements [Database], and embeds a [Store].
//
// The interfaces of package store say what the methods do. With an error, they return no partial result.
//
// # Statements
//
// A statement has the same name and the same columns in all drivers. Its arguments are passed by name, so a text may use them in any order
// and any number of times. Two more parameters give it the database's clock, unless the query has an argument of that name: @now is the
// time, and @offset is what to add to a time that the text reads from the server. Times and durations are microseconds.
//
// To add a column to a list, change the statement in the three drivers, and its one function in this package.
package records

import (
	"context"
	"slices"
)

// Store has the methods that all drivers share. A driver embeds it by value. What only the drivers call is a function, such as [Expired].
type Store struct{ db Database }

// NewStore returns a Store that runs its statements on db.
func NewStore(db Database) Store { return Store{db} }

// Database runs the statements of a driver. Its methods translate errors and begin them with doing. They may retry.
type Database interface {
	// Read runs queries that only read, in one round trip if the database allows that. It returns the rows of each.
	Read(ctx context.Context, doing string, queries ...Query) ([][]Row, error)
	// Write runs one query in a transaction of its own, and returns how many rows it changed.
	Write(ctx context.Context, doing string, q Query) (changed int, err error)
	// Transact runs do in a transaction, which commits if do returns nil. It may call do again after a rollback.
	Transact(ctx context.Context, doing string, do func(Tx) error) error
}

// Tx runs queries in a transaction, in the order of the calls.
type Tx interface {
	// Read returns the rows of a query.
	Read(q Query) ([]Row, error)
	// Write returns how many rows a query changed.
	Write(q Query) (changed int, err error)
	// Queue is Write without the count. It may send the query with the next one or with the commit, which then returns its error.
	Queue(q Query) error
}

// readAll runs queries and returns what scan makes of their rows, in order.
func readAll[T any](ctx context.Context, db Database, doing string, scan func(Row) T, queries ...Query) ([]T, error) {
	results, err := db.Read(ctx, doing, queries...)
	if err != nil {
		return nil, err
	}
	var list []T
	for _, rows := range results {
		for _, r := range rows {
			list = append(list, scan(r))
		}
	}
	return list, nil
}

// readOne runs a query that returns at most one row.
func readOne[T any](ctx context.Context, db Database, doing string, scan func(Row) T, q Query) (value T, found bool, err error) {
	list, err := readAll(ctx, db, doing, scan, q)
	if len(list) == 0 {
		return value, false, err
	}
	return list[0], true, nil
}

// readMap runs a query whose first column is a name, and returns what scan makes of each row by that name.
func readMap[T any](ctx context.Context, db Database, doing string, scan func(Row) T, q Query) (map[string]T, error) {
	results, err := db.Read(ctx, doing, q)
	if err != nil {
		return nil, err
	}
	return byName(results[0], scan), nil
}

func byName[T any](rows []Row, scan func(Row) T) map[string]T {
	values := make(map[string]T, len(rows))
	for _, r := range rows {
		values[r.text(0)] = scan(r)
	}
	return values
}

// distinct returns each id once. Some statements would return a row for each repetition.
func distinct(ids []string) []string { return slices.Compact(slices.Sorted(slices.Values(ids))) }
