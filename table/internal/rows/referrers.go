package rows

import (
	"cmp"
	"context"
	"database/sql"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// maxNamedRows limits the rows that a message names for one table.
const maxNamedRows = 3

// TextIsUsed is the message for a row that it does not name.
var TextIsUsed = texts.New("Nothing was deleted, because this is still used in {table}.")

var (
	textOneIsUsed   = texts.New("Nothing was deleted, because “{name}” is still used in {table}.")
	textSomeAreUsed = texts.New("Nothing was deleted, because these are still used in {table}: {names}.")
	textManyAreUsed = texts.New("Nothing was deleted, because these are still used in {table}: {names} and {count} more.")
)

// referrer is a table whose foreign keys keep rows from being deleted.
type referrer struct {
	Table, From string   // its name, and that as SQL needs it
	Refers      []string // a condition for each key, with the alias referrer
}

// explainUse returns the message for a delete that a foreign key has refused.
func (r *Rows) explainUse(ctx context.Context, tx *sql.Tx, ids []string, refusal error) error {
	if err := r.checkUnused(ctx, tx, ids); err != nil {
		return err
	}
	return r.explain(refusal)
}

// checkDeletable refuses rows that are in use, before they are deleted. The database would not refuse a cascade, and would refuse a
// deferred foreign key only at the commit, where it cannot be explained.
func (r *Rows) checkDeletable(ctx context.Context, tx *sql.Tx, ids []string) error {
	if err := r.LockForDeletion(ctx, tx, ids); err != nil {
		return err
	}
	if err := r.checkUnused(ctx, tx, ids); err != nil {
		return err
	}
	for _, field := range r.lines {
		lines := r.ofLines(field)
		q := lines.Unnarrowed().selection()
		q.WhereIn(lines.def.Alias+"."+statement.Quote(lines.def.ParentColumn), q.BindIDs(0, ids...))
		if err := lines.checkUnusedAmong(ctx, tx, q); err != nil {
			return err
		}
	}
	return nil
}

// LockForDeletion makes other writers of some rows wait, and keeps other rows from beginning to refer to them.
func (r *Rows) LockForDeletion(ctx context.Context, tx *sql.Tx, ids []string) error {
	return r.lockOnPostgres(ctx, tx, ids, "FOR UPDATE")
}

// FindUsed returns the name of a table for each of the ids to whose row another refers, unless that is among the unused ones. That
// includes lines, and foreign keys with a cascade.
func (r *Rows) FindUsed(ctx context.Context, tx *sql.Tx, ids []string) (map[string]string, error) {
	all, unused, users := r.Unnarrowed(), slices.Clone(ids), map[string]string{}
	referrers, err := all.readReferrers(ctx, tx, true)
	if err != nil {
		return nil, err
	}
	for count := 0; len(unused) > 0 && len(unused) != count; { // a used row keeps those to which it refers
		count = len(unused)
		for _, by := range referrers {
			used, err := all.idsOf(ctx, tx, all.usedBy(all.among(unused...), by, unused))
			if err != nil {
				return nil, err
			}
			for _, id := range used {
				users[id] = by.Table
			}
			unused = slices.DeleteFunc(unused, func(id string) bool { return users[id] != "" })
		}
	}
	return users, nil
}

// checkUnused returns a message if a row with one of the ids is in use. It names the tables that use the rows, but none of their
// rows, because the user may have no right to see those.
func (r *Rows) checkUnused(ctx context.Context, tx *sql.Tx, ids []string) error {
	return r.checkUnusedAmong(ctx, tx, r.Unnarrowed().among(ids...), ids...)
}

// checkUnusedAmong is checkUnused for the rows of a query. It ignores the rows with the ids, and their lines, as referrers.
func (r *Rows) checkUnusedAmong(ctx context.Context, tx *sql.Tx, q statement.Query, deleted ...string) error {
	referrers, err := r.referrers(ctx, tx)
	if err != nil {
		return err
	}
	var reasons []string
	for _, by := range referrers {
		used, err := r.idsOf(ctx, tx, r.usedBy(q, by, deleted))
		if err != nil {
			return err
		}
		if len(used) == 0 {
			continue
		}
		titles, err := r.forMessages(ctx).titlesOf(ctx, tx, used)
		if err != nil {
			return err
		}
		reasons = append(reasons, r.describeUse(titles, r.locale.LabelOf(by.Table)))
	}
	if len(reasons) == 0 {
		return nil
	}
	return actors.Reject("in_use", strings.Join(reasons, " "))
}

func (r *Rows) referrers(ctx context.Context, tx *sql.Tx) (found []referrer, err error) {
	if r.keeps == nil {
		return r.readReferrers(ctx, tx, r.IsExisting() && !r.def.Existing.AllowsCascade)
	}
	found, isKnown := r.keeps.referrers[r.Table]
	if !isKnown {
		// A restore brings back the lines and the tags, and nothing else that a cascade has deleted or changed.
		if found, err = r.readReferrers(ctx, tx, true); err == nil {
			r.keeps.referrers[r.Table] = found
		}
	}
	return found, err
}

// readReferrers returns the referrers by their names. With cascades, it includes the foreign keys that would delete or change their rows.
func (r *Rows) readReferrers(ctx context.Context, tx *sql.Tx, withCascades bool) ([]referrer, error) {
	keys, err := foreignkey.To(ctx, tx, r.def.Name)
	byTable := map[string]referrer{}
	for _, k := range keys {
		counts := withCascades
		if k.Restricts() {
			counts = k.IsReadable() // the database still refuses the others
		}
		if !counts || r.tagsIn(k.WholeName) != nil { // the links to its tags are a part of a row
			continue
		}
		refers, join := byTable[k.Whole].Refers, k.Join("referrer", r.def.Alias)
		if !slices.Contains(refers, join) { // each partition can have the same key
			byTable[k.Whole] = referrer{k.WholeName, k.Whole, append(refers, join)}
		}
	}
	return slices.SortedFunc(maps.Values(byTable), func(a, b referrer) int {
		return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.From, b.From))
	}), err
}

// usedBy keeps the rows of a query to which a row refers that is not deleted with them.
func (r *Rows) usedBy(q statement.Query, by referrer, deleted []string) statement.Query {
	refers := "(" + strings.Join(by.Refers, " OR ") + ")"
	if by.Table == r.def.Name && len(deleted) > 0 {
		refers += " AND " + r.id.SQL("referrer") + " NOT IN " + q.BindIDs(r.keyType(), deleted...)
	}
	for _, field := range r.lines {
		if r.keeps != nil && by.Table == field.table.def.Name {
			refers += " AND (referrer." + statement.Quote(field.table.def.ParentColumn) + " IN " + q.BindIDs(0, deleted...) + ") IS NOT TRUE"
		}
	}
	q.Where("EXISTS (SELECT 1 FROM " + by.From + " AS referrer WHERE " + refers + ")")
	return q
}

func (r *Rows) titlesOf(ctx context.Context, tx *sql.Tx, ids []string) (titles []string, err error) {
	q := r.among(ids...)
	q.Order = r.orderBy("")
	err = q.Each(ctx, tx, "", func(result *sql.Rows) error {
		row := r.NewRow()
		err := scan(result, r.columns, row)
		titles = append(titles, r.Title(row))
		return err
	})
	return titles, err
}

// describeUse gets the titles that the user may read, which can be none.
func (t *Table) describeUse(titles []string, table string) string {
	names := t.locale.QuoteAll(titles[:min(len(titles), maxNamedRows)])
	switch more := len(titles) - maxNamedRows; {
	case len(titles) == 0:
		return t.locale.Say(TextIsUsed, "{table}", table)
	case len(titles) == 1:
		return t.locale.Say(textOneIsUsed, "{name}", titles[0], "{table}", table)
	case more > 0:
		return t.locale.Say(textManyAreUsed, "{names}", names, "{count}", t.locale.Count(more), "{table}", table)
	}
	return t.locale.Say(textSomeAreUsed, "{names}", names, "{table}", table)
}
