package untyped

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/lookups"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/untyped/digest"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// MaxParameterBytes limits the parameters of a live query, encoded as JSON.
const MaxParameterBytes = 1 << 10

// ErrNotFound is actors.ErrNotFound.
var ErrNotFound = errors.New("the row does not exist")

// LiveQuery is a live query without its type parameters: what a runtime needs of it. Applications use package livequery.
//
// To pages and policies, a live query is a type without messages. Its state is the result of a function, and its id is the JSON of the
// function's parameters.
type LiveQuery struct {
	Tables []string
	Keys   map[string]LiveQueryKey // by table
	Every  time.Duration           // after which a result is read again without a change; zero if it was not set

	RuleTables []string // those of Tables that the query's rule reads

	Tx, Parameters reflect.Type // that Function takes
	SQL            bool         // a *sql.Tx is a Tx
	// Function returns a pointer to the result.
	Function func(ctx context.Context, tx, parameters any) (any, error)
	// Problems are the mistakes that were made while the query was defined.
	Problems []error
}

// LiveQueryKey describes which rows of a table a live query reads: those with one value in a column.
type LiveQueryKey struct {
	Column string
	Value  func(parameters any) (string, error)
}

// NewLiveQuery returns the type of a live query with this type of result.
func NewLiveQuery(name string, q *LiveQuery, result reflect.Type) *Definition {
	mistake.Define(mistake.LiveQuery, name)
	d := &Definition{Name: name, LiveQuery: q, stateType: result, aliased: aliases(result, 0)}
	if err := CheckName("live query", name); err != nil {
		d.problems = append(d.problems, err)
	}
	return d
}

// ResultID returns the id of a live query's result for these parameters.
//
//go:noinline
func (d *Definition) ResultID(parameters any) (string, error) {
	limit := MaxParameterBytes
	if _, isInNoToken := parameters.(lookups.Parameters); isInNoToken {
		limit = lookups.MaxBytes
	}
	doc, err := document.Encode("parameters of live query "+d.Name, parameters, limit)
	return string(doc), err
}

// checkLiveQuery is Check for a live query.
func (d *Definition) checkLiveQuery() error {
	problems := slices.Clone(d.problems)
	for _, err := range d.LiveQuery.Problems {
		problems = append(problems, fmt.Errorf("live query %s: %w", d.Name, err))
	}
	return errors.Join(problems...)
}

// Decode returns the parameters that the id of a Ref contains.
func (q *LiveQuery) Decode(id string) (any, error) {
	parameters := reflect.New(q.Parameters)
	if err := document.Decode("parameters of a live query", []byte(id), parameters.Interface()); err != nil {
		return nil, err
	}
	return parameters.Elem().Interface(), nil
}

// Read calls the function. It returns a panic or a runtime.Goexit as *Panicked.
func (q *LiveQuery) Read(ctx context.Context, tx, parameters any) (*Rows, error) {
	if tx == nil || !reflect.TypeOf(tx).AssignableTo(q.Tx) {
		return nil, fmt.Errorf("its function takes a %v, but the store's transactions are %T", q.Tx, tx)
	}
	value, err := usererror.RunIsolated(func() (any, error) { return q.Function(ctx, tx, parameters) })
	if err != nil {
		return nil, err
	}
	sum, ok := digest.Of(value)
	if !ok {
		sum = rand.Text() // so the result counts as changed
	}
	return &Rows{Value: value, Digest: sum}, nil
}

// Rows is the result of a live query. All its viewers share it, so it must not be changed.
type Rows struct {
	Value  any    // a pointer to what the function returned
	Digest string // equal digests mean equal values
}

// Modified reports whether the value was changed since it was read.
func (r *Rows) Modified() bool {
	sum, ok := digest.Of(r.Value)
	return ok && sum != r.Digest
}

// StateOf returns the state (*S) in a snapshot. That of an actor is a new copy. That of a live query is shared, and is ErrNotFound if its
// row does not exist.
func (d *Definition) StateOf(snap Snapshot) (any, error) {
	switch {
	case d.LiveQuery == nil:
		return d.Load(snap.Version, snap.State)
	case snap.Rows == nil:
		return nil, ErrNotFound
	}
	return snap.Rows.Value, nil
}
