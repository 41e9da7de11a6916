package table

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/views"
)

// Source names the rows to which a field can refer. By default their table has the columns of a [Def], and each scope gets its own rows.
// Its SQL names columns without an alias.
type Source struct {
	Table  string
	Label  string            // SQL for what users see; a row without a label is not offered
	Parent string            // SQL for a text that follows each label in parentheses and is searched too, such as a site's customer, or ""
	Detail string            // SQL for a text that follows the label of choices whose labels are equal, or ""
	Order  string            // SQL to sort by, or "" for the order in which a list has the labels
	Reads  map[string]string // the tables of subqueries in this SQL, in the form of Def.Reads

	// For a table without the column of the scope, set one of these.
	IsShared bool   // each scope gets all rows
	Where    string // the condition for the rows of a scope, whose id is its one ?

	// For an [Existing] table, set both of these.
	KeyColumn string
	Key       KeyType

	// These are only for a Source in the References of a Def.
	Follows bool // adds the reference to Def.Follows
	// NarrowedBy is the name in JSON of another reference of the same struct, such as customer_id for the site of an invoice. If that has
	// an id, the choices are the rows that have the same id in NarrowedColumn, which is NarrowedBy by default. Insert and Update check this
	// if either reference changes, and an import looks for a label among those rows. See [Choices.Narrowed] too.
	NarrowedBy, NarrowedColumn string
}

// untyped implements AnyChoices. Def.replaceSources has replaced each Source before anything calls it.
func (Source) untyped() *untypedChoices { return nil }

// Choices is the live query behind the combobox of a reference, or the picker of tags.
type Choices[S ~string] struct {
	*livequery.Query[lookup, []views.Choice]
	choices *untypedChoices
}

// AnyChoices are a [Source], or the [Choices] of any scope.
type AnyChoices interface {
	untyped() *untypedChoices
}

// untypedChoices are Choices without their type parameter.
type untypedChoices struct {
	query   *livequery.Query[lookup, []views.Choice] // is nil for a Source
	source  *rows.Source
	reads   reads
	viewers viewerFinder
}

// NewChoices defines a live query with a name, for labels of the type L. It shows, orders and searches them as a list does. The scope is
// that of the table which has the reference. It panics about a mistake in the Source.
//
//go:noinline
func NewChoices[L any, S ~string](name string, scope Scope[S], source Source) *Choices[S] {
	choices := newChoices(name, reflect.TypeFor[L](), withoutType(scope), source)
	return &Choices[S]{choices.query, choices}
}

func newChoices(name string, label reflect.Type, scope untypedScope, s Source) *untypedChoices {
	choices, err := s.choices(label, scope)
	if s.Follows || s.NarrowedBy != "" {
		err = errors.New("its Follows and NarrowedBy need a table, so put the Source into the References of its Def, and call NewFieldChoices")
	}
	if err != nil {
		panic(fmt.Sprintf("table: the choices %s: %v", name, err))
	}
	return choices.withQuery(name)
}

// NewFieldChoices defines a live query with a name, for the reference or the tags of a table that have a name in JSON. That of a reference
// in a line is like lines.part_id. It panics if there is no such field.
//
//go:noinline
func NewFieldChoices[T any, S ~string](name string, t *Table[T, S], field string) *Choices[S] {
	choices := t.table.defineChoices(name, field)
	return &Choices[S]{choices.query, choices}
}

func (t *untypedTable) defineChoices(name, field string) *untypedChoices {
	choices := t.def.choicesOf(field)
	if choices == nil {
		panic(fmt.Sprintf("table %s: the choices %s are for %q, which is not among its References and Tags", t.Name(), name, field))
	}
	return choices.untyped().withQuery(name)
}

// choices returns those of a Source without a live query.
func (s Source) choices(label reflect.Type, scope untypedScope) (*untypedChoices, error) {
	if err := s.check(scope); err != nil {
		return nil, err
	}
	if label.Kind() == reflect.Pointer { // any label can be NULL
		label = label.Elem()
	}
	source := &rows.Source{
		Table: s.Table, Label: s.Label, LabelType: label, Parent: s.Parent, Detail: s.Detail, Order: s.Order,
		KeyColumn: s.KeyColumn, Key: statement.KeyType(s.Key), InScope: s.Where, NeedsScope: scope.column != "", Locale: scope.locale.mustFill(),
		Rules: scope.rules(), NarrowedBy: s.NarrowedBy, NarrowedColumn: cmp.Or(s.NarrowedColumn, s.NarrowedBy),
	}
	if users := scope.users; users != nil && strings.EqualFold(s.Table, users.Table) {
		source.Disabled = users.Disabled
	}
	tables := reads{s.Table: ""}
	if scope.column != "" && !s.IsShared && s.Where == "" {
		source.InScope, tables[s.Table] = statement.Quote(s.Table)+"."+statement.Quote(scope.column)+" = ?", scope.column
		source.ScopeColumn = scope.column
		scope.addDefaultRule(s.Table)
	}
	tables.add(s.Reads)
	return &untypedChoices{source: source, reads: tables, viewers: viewerFinder{scope: scope, tables: tables.tables()}}, nil
}

// withQuery returns a copy that has a new live query.
func (c *untypedChoices) withQuery(name string) *untypedChoices {
	named := *c
	named.query = livequery.New(name, func(ctx context.Context, tx *sql.Tx, l lookup) ([]views.Choice, error) {
		return c.source.Offer(ctx, tx, rows.Lookup(l))
	})
	follow(named.query, c.reads, c.viewers.scope)
	return &named
}

func (c *untypedChoices) untyped() *untypedChoices { return c }

func (s Source) check(scope untypedScope) error {
	switch {
	case s.Table == "" || s.Label == "":
		return errors.New("the Source needs a Table and a Label")
	case (s.Key == 0) != (s.KeyColumn == ""):
		return errors.New("the Source needs both Key and KeyColumn, or neither")
	case s.NarrowedBy == "" && s.NarrowedColumn != "":
		return errors.New("Source.NarrowedColumn needs NarrowedBy")
	case s.Where == "":
		return nil
	case s.IsShared || scope.column == "":
		return errors.New("Source.Where says which rows a scope has, so it needs a Scope with a Column, and cannot be IsShared")
	}
	if err := statement.CheckMarks(s.Where, 1); err != nil {
		return fmt.Errorf("Source.Where replaces the condition of the scope, so it needs one ? for the scope's id: %w", err)
	}
	return nil
}

func (c *Choices[S]) untyped() *untypedChoices { return c.choices }

// Readers returns the rule for who may see the choices of a scope. It is like [List.Readers].
func (c *Choices[S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(c.Query, &c.choices.viewers, ruleWithoutType(may))
}

// Check returns a message for a field whose id is neither empty nor among the choices that the context's user sees in a scope. Insert and
// Update do the same for the References of a Def.
func (c *Choices[S]) Check(ctx context.Context, tx *sql.Tx, scope S, field, id string) error {
	return c.choices.check(ctx, tx, string(scope), field, id)
}

func (c *untypedChoices) check(ctx context.Context, tx *sql.Tx, scope, field, id string) error {
	viewer, err := c.viewers.whole(ctx, scope)
	if err != nil {
		return err
	}
	return c.source.Check(ctx, tx, c.source.Rules.RestrictionsOf(viewer), scope, field, id)
}

// In returns what a combobox or a picker offers in a scope. It reads with the rights of the viewer, so a component that has it must
// be PerViewer. The comboboxes of all lines of a form share their reads.
func (c *Choices[S]) In(scope S) views.FirstChoices {
	return offer{choices: c.choices, scope: string(scope)}
}

// Narrowed is In for a Source with NarrowedBy. The id is what the form has for that other reference, or "". The result still has the
// label of each row in the scope, because a stored row can refer to any.
func (c *Choices[S]) Narrowed(scope S, id string) views.FirstChoices {
	return offer{choices: c.choices, scope: string(scope), narrowedTo: id}
}
