package table

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

// Source names the rows to which a column can refer.
type Source struct {
	Table string
	Label string                       // SQL for the text that users see; a row without one is not offered
	Owner func(context.Context) string // returns the user whose rows are offered; if it is nil, all rows are offered
	Reads []string                     // the tables of subqueries in Label

	TeamReads []string // is Reads for the tables that have the column team_id

	// A table that the application has not created has a column with its ids, and their type.
	ID  string
	Key Key
}

// Choices are the rows of a Source for a combobox.
type Choices struct {
	Query  *livequery.Query[Lookup, []views.Choice] // belongs into the types of a feature, and needs a rule
	source Source
	find   finder
}

type finder func(context.Context, *sql.Tx, Lookup) ([]views.Choice, error)

// Lookup is one question of a combobox.
type Lookup struct {
	Owner string
	ID    string // "" for any row
	Text  string
	Limit int
}

// NewChoices defines a live query with a name. Unlike ChoicesOf, it shows labels as they are stored, in the order of lower().
func NewChoices(name string, source Source) Choices {
	return Choices{source: source, find: source.find}.named(name)
}

func (c Choices) named(name string) Choices {
	c.Query = livequery.New(name, c.find, c.source.tables()...)
	return c
}

// First implements views.FirstChoices.
func (c Choices) First(ctx context.Context, limit int) ([]views.Choice, error) {
	return c.read(ctx, Lookup{Limit: limit})
}

// Search implements views.Choices.
func (c Choices) Search(ctx context.Context, text string, limit int) ([]views.Choice, error) {
	return c.read(ctx, Lookup{Text: text, Limit: limit})
}

// Label implements views.Choices.
func (c Choices) Label(ctx context.Context, id string) (string, error) {
	found, err := c.read(ctx, Lookup{ID: id, Limit: 1})
	if len(found) == 0 {
		return "", err
	}
	return found[0].Label, nil
}

// Check refuses a field whose id is neither empty nor among the user's choices. A visitor can send any id.
func (c Choices) Check(ctx context.Context, tx *sql.Tx, field, id string) error {
	return c.check(ctx, tx, c.source.owner(ctx), field, id)
}

func (c Choices) check(ctx context.Context, tx *sql.Tx, owner, field, id string) error {
	return c.find.check(ctx, tx, owner, field, id)
}

func (find finder) check(ctx context.Context, tx *sql.Tx, owner, field, id string) error {
	if id == "" {
		return nil
	}
	found, err := find(ctx, tx, Lookup{Owner: owner, ID: id, Limit: 1})
	if err == nil && len(found) == 0 {
		return errNoChoice(field)
	}
	return err
}

func errNoChoice(field string) error {
	return actors.RejectField(field, "unknown", "This no longer exists. Choose another.")
}

func (c Choices) read(ctx context.Context, lookup Lookup) ([]views.Choice, error) {
	lookup.Owner = c.source.owner(ctx)
	return views.Read(ctx, c.Query.With(lookup))
}

func (s Source) tables() []string {
	return slices.Concat([]string{s.Table}, s.Reads, s.TeamReads)
}

func (s Source) owner(ctx context.Context) string {
	if s.Owner == nil {
		return ""
	}
	return s.Owner(ctx)
}

// query selects the id and the label of the rows that a lookup may find.
func (s Source) query(lookup Lookup, order string) Query {
	q := Query{Select: "id, " + s.Label, From: s.Table, id: "id", order: " ORDER BY " + order + ", id"}
	if s.Key != 0 {
		q.id = quote(s.ID)
		q.Select, q.From, q.order = "CAST("+q.id+" AS text), "+s.Label, quote(s.Table), " ORDER BY "+order+", "+quote(s.Table)+"."+q.id
		q.Where(q.id + " IS NOT NULL")
	}
	if s.Owner != nil {
		q.Where("owner = ?", lookup.Owner)
	}
	if lookup.ID != "" {
		q.whereKey(s.Key, []string{lookup.ID})
	}
	return q
}

func (s Source) find(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	q := s.query(lookup, "lower("+s.Label+")")
	q.Where(s.Label + " <> ''")
	equal := q
	q.Search(lookup.Text, s.Label)
	found, err := readSome(ctx, tx, q, 0, lookup.Limit, scanChoice)
	if err != nil || lookup.Text == "" {
		return found, err
	}
	// Many "Black tea" must not hide "Tea". An order that puts it first would have no index, and so read all rows for each key.
	equal.Where("lower("+s.Label+") = lower(?)", lookup.Text)
	exact, err := readSome(ctx, tx, equal, 0, lookup.Limit, scanChoice)
	return exactFirst(exact, found, lookup.Limit), err
}

func exactFirst(exact, found []views.Choice, limit int) []views.Choice {
	found = slices.Concat(exact, slices.DeleteFunc(found, func(c views.Choice) bool { return slices.Contains(exact, c) }))
	return found[:min(len(found), limit)]
}

func scanChoice(rows *sql.Rows) (choice views.Choice, err error) {
	err = rows.Scan(&choice.ID, &choice.Label)
	return choice, err
}
