package rows

// A field of tags has the ids of any number of rows of another table. A third table has a link for each of them. The field is a column
// like any other, except that a subquery reads it, and that saveTags stores it.

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/search"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/views"
)

// A subquery returns all tags of a row as one text, with these separators of ASCII.
const (
	betweenTags = "\x1e"
	afterTagID  = "\x1f"
)

// TagTable is table.TagTable. Its choices are among the References of the Def.
type TagTable struct {
	Name, RowColumn, TagColumn, Labels string
}

// tagsField is what the column with the ids and that with the labels share.
type tagsField struct {
	TagTable
	source      *Source
	ids, labels Column
	idsSQL      string
	labelsSQL   string // without the ids, for an order
}

// findTags adds the two columns of each entry of Def.Tags.
func (t *Table) findTags() error {
	for _, name := range slices.Sorted(maps.Keys(t.def.Tags)) {
		f := &tagsField{TagTable: t.def.Tags[name], source: t.def.References[name]}
		if err := t.addTags(name, f); err != nil {
			return fmt.Errorf("the Def has the Tags %q: %w", name, err)
		}
	}
	return nil
}

func (t *Table) addTags(name string, f *tagsField) (err error) {
	var hasIDs, hasLabels bool
	f.ids, hasIDs = t.unstoredField(name, reflect.TypeFor[[]string]())
	f.labels, hasLabels = t.unstoredField(f.Labels, reflect.TypeFor[[]views.Choice]())
	switch {
	case f.Name == "" || f.RowColumn == "" || f.TagColumn == "" || f.source == nil:
		return errors.New("they need all fields of TagTable")
	case !hasIDs:
		return errors.New(`no []string with the tag db:"-" has that name in JSON`)
	case !hasLabels:
		return fmt.Errorf(`no []views.Choice with the tag db:"-" has the name %q in JSON`, f.Labels)
	case t.IsExisting() || t.def.ParentColumn != "" || f.source.Table == t.def.Name:
		return errors.New("lines and Existing tables can have none, and no table can have its own rows as tags")
	case f.source.LabelType != reflect.TypeFor[string]():
		return fmt.Errorf("the labels of their choices must be strings, and not of the type %s", f.source.LabelType)
	}
	f.idsSQL = fmt.Sprintf("(SELECT string_agg(CAST(%s AS text), '%s' ORDER BY %[1]s) %[3]s)", f.tagColumn(), betweenTags, f.linksOf(t))
	f.labelsSQL = f.selectLabels(t, "")
	f.ids.DB, f.ids.IsExpression, f.ids.tags = f.Name, false, f
	f.labels.DB, f.labels.tags = f.selectLabels(t, "CAST("+statement.Quote(f.source.keyColumn())+" AS text) || '"+afterTagID+"' || "), f
	t.tags = append(t.tags, f)
	return errors.Join(t.addColumn(f.ids), t.addColumn(f.labels))
}

func (f *tagsField) rowColumn() string { return "link." + statement.Quote(f.RowColumn) }
func (f *tagsField) tagColumn() string { return "link." + statement.Quote(f.TagColumn) }
func (f *tagsField) from() string      { return "FROM " + statement.Quote(f.Name) + " AS link" }

// linksOf returns the end of a subquery for the links of a row.
func (f *tagsField) linksOf(t *Table) string {
	return f.from() + " WHERE " + f.rowColumn() + " = " + t.id.SQL(t.def.Alias)
}

// selectLabels returns the subquery for the labels of a row's tags, each after some SQL. It also finds a tag that is no longer a choice.
func (f *tagsField) selectLabels(t *Table, before string) string {
	s, key := f.source, statement.Quote(f.source.keyColumn())
	condition := key + " IN (SELECT " + f.tagColumn() + " " + f.linksOf(t) + ")"
	if s.ScopeColumn != "" && t.scopeColumn != "" {
		condition += " AND " + t.sameScope(statement.Quote(s.Table))
	}
	return fmt.Sprintf("(SELECT string_agg(%scoalesce(%s, ''), '%s' ORDER BY %s, %s) FROM %s WHERE %s)",
		before, s.labelWithParent(), betweenTags, s.order(), key, statement.Quote(s.Table), condition)
}

// sameScope returns the condition that a row of a subquery has the scope of the table's row.
func (t *Table) sameScope(alias string) string {
	return t.hasScope(alias, t.def.Alias+"."+statement.Quote(t.scopeColumn))
}

// hasScope compares the scope of a row with some SQL. The CASE keeps the databases from beginning with all rows of that scope.
func (t *Table) hasScope(alias, scope string) string {
	return fmt.Sprintf("CASE WHEN %s.%s = %s THEN TRUE ELSE FALSE END", alias, statement.Quote(t.scopeColumn), scope)
}

// hasTagWith returns the condition that the label of one of a row's tags has some terms, and adds its values to q.
func (r *Rows) hasTagWith(q *statement.Query, f *tagsField, terms search.Terms) string {
	s := f.source
	condition := statement.Quote(s.keyColumn()) + " = " + f.tagColumn()
	if s.ScopeColumn != "" && r.scopeColumn != "" {
		condition += " AND " + q.Bind(r.hasScope(statement.Quote(s.Table), "?"), r.scope)
	}
	return fmt.Sprintf("EXISTS (SELECT 1 %s AND EXISTS (SELECT 1 FROM %s WHERE %s AND %s))",
		f.linksOf(r.Table), statement.Quote(s.Table), condition, terms.FoundIn(q, s.searched()...))
}

// HasTagIDs reports whether the column has the ids of tags.
func (c Column) HasTagIDs() bool { return c.tags != nil && !c.IsExpression }

func (f *tagsField) idsIn(row any) []string { return f.ids.In(row).Interface().([]string) }

func (f *tagsField) labelsIn(row any) []views.Choice {
	return f.labels.In(row).Interface().([]views.Choice)
}

// setIDs gives a row a sorted copy of some ids, so that two rows with the same tags are equal.
func (f *tagsField) setIDs(row any, ids []string) {
	ids = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id string) bool { return id == "" })
	if len(ids) == 0 {
		ids = nil
	}
	f.ids.In(row).Set(reflect.ValueOf(ids))
}

// set reads the result of the subquery of one of the two columns.
func (f *tagsField) set(c Column, row any, text string) {
	var ids []string
	var labels []views.Choice
	for tag := range strings.SplitSeq(text, betweenTags) {
		key, label, _ := strings.Cut(tag, afterTagID)
		id := f.source.Key.IDOf(key)
		ids, labels = append(ids, id), append(labels, views.Choice{ID: id, Label: f.source.Locale.Title(label)})
	}
	if c.HasTagIDs() {
		f.setIDs(row, ids)
	} else {
		c.In(row).Set(reflect.ValueOf(labels))
	}
}

// hiddenIn returns the ids of the tags whose labels a row lacks, because its viewer does not see them.
func (f *tagsField) hiddenIn(row any) []string {
	var seen []string
	for _, tag := range f.labelsIn(row) {
		seen = append(seen, tag.ID)
	}
	return without(f.idsIn(row), seen)
}

func without(ids, others []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(others, id) })
}

// checkTags is checkReferences for the tags that a row has got.
func (r *Rows) checkTags(ctx context.Context, tx *sql.Tx, stored, row any) error {
	for _, f := range r.tags {
		if err := r.checkUnchecked(ctx, tx, f.ids, without(f.idsIn(row), f.idsIn(stored)), r.checked); err != nil {
			return err
		}
	}
	return nil
}

// saveTags adds and removes the links in which the row with an id differs from the stored one.
func (r *Rows) saveTags(ctx context.Context, tx *sql.Tx, id string, stored, row any) error {
	for _, f := range r.tags {
		f.setIDs(row, f.idsIn(row))
	}
	if err := r.checkTags(ctx, tx, stored, row); err != nil {
		return err
	}
	for _, f := range r.tags {
		if removed := without(f.idsIn(stored), f.idsIn(row)); len(removed) > 0 {
			var q statement.Query
			q.Where(f.rowColumn()+" = ?", id)
			q.Where(f.tagColumn() + " IN " + q.BindIDs(f.source.Key, removed...))
			if _, err := statement.Write(ctx, tx, "DELETE "+f.from()+" WHERE "+q.Condition(), q.Args); err != nil {
				return r.explain(err)
			}
		}
		if err := r.insertLinks(ctx, tx, f, r.linksTo(f, id, without(f.idsIn(row), f.idsIn(stored)))); err != nil {
			return err
		}
	}
	return nil
}

// linksTo returns the values of the links from the row with an id to some tags, which are checked.
func (r *Rows) linksTo(f *tagsField, id string, tags []string) (links [][]any) {
	for _, tag := range tags {
		key, _ := f.source.Key.Stored(tag)
		link := []any{id, key}
		if r.scopeColumn != "" {
			link = append(link, r.scope)
		}
		links = append(links, link)
	}
	return links
}

func (r *Rows) insertLinks(ctx context.Context, tx *sql.Tx, f *tagsField, links [][]any) error {
	if len(links) == 0 {
		return nil
	}
	names := statement.Quote(f.RowColumn) + ", " + statement.Quote(f.TagColumn)
	if r.scopeColumn != "" {
		names += ", " + statement.Quote(r.scopeColumn)
	}
	err := statement.WriteLists(ctx, tx, "INSERT INTO "+statement.Quote(f.Name)+" ("+names+") VALUES ", "", links)
	if statement.ViolationOf(err).Kind == statement.ForeignKey { // on PostgreSQL, another transaction can delete a tag after checkTags
		return errNoChoice(r.locale, f.ids.Name)
	}
	return r.explain(err)
}

// tagsIn returns the field whose links a table has, or nil.
func (t *Table) tagsIn(table string) *tagsField {
	if i := slices.IndexFunc(t.tags, func(f *tagsField) bool { return strings.EqualFold(f.Name, table) }); i >= 0 {
		return t.tags[i]
	}
	return nil
}

// TagIDs returns the ids in a column that HasTagIDs.
func (c Column) TagIDs(row any) []string { return c.tags.idsIn(row) }

// SetTagIDs replaces the ids in a column that HasTagIDs.
func (c Column) SetTagIDs(row any, ids []string) { c.tags.setIDs(row, ids) }

// TagLabels returns the tags that the viewer of a row sees in a column that HasTagIDs.
func (c Column) TagLabels(row any) []views.Choice { return c.tags.labelsIn(row) }

// AddHiddenTags gives a row those tags of a stored one that the viewer does not see. It does nothing for a column without tags.
func (c Column) AddHiddenTags(stored, row any) {
	if f := c.tags; f != nil {
		f.setIDs(row, slices.Concat(f.idsIn(row), f.hiddenIn(stored)))
	}
}
