package rows

// This file lists the rows that a viewer can restore.

import (
	"context"
	"database/sql"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/table/internal/search"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	// usualDetails is the number of fields that each deleted row shows besides its title.
	usualDetails   = 2
	maxDetailBytes = 80
	// shownIDLength is the end of the id that tells rows apart whose fields do not.
	shownIDLength = 6
	// entriesPerRead limits the memory of a search among deleted rows.
	entriesPerRead = 100
)

// DeletedRow is table.DeletedRow.
type DeletedRow struct {
	ID, Title    string
	Time         time.Time
	UserID, User string
	Detail       string
}

// Deleted returns a page of the rows that the viewer can restore. Of the filters, it applies those of references that have an id.
func (r *Rows) Deleted(ctx context.Context, tx *sql.Tx, state State) ([]DeletedRow, Position, error) {
	reader := newReader(tx)
	page, at, err := r.deletedPage(ctx, reader, state)
	if err != nil {
		return nil, at, err
	}
	found := r.describeDeleted(ctx, reader, page)
	for i, row := range page {
		var namesakes []keptRow
		for j, other := range page {
			if j != i && lookAlike(found[i].Title, found[j].Title) {
				namesakes = append(namesakes, other.keptRow)
			}
		}
		found[i].Detail = r.detailOf(ctx, reader, row.keptRow, namesakes)
	}
	return found, at, reader.err
}

// DeletedBy returns all rows of a deletion that the viewer can restore, as one page and without details.
func (r *Rows) DeletedBy(ctx context.Context, tx *sql.Tx, deletion string) ([]DeletedRow, Position, error) {
	q := r.restorable()
	q.sql.Where("d.deletion IN " + q.sql.BindIDs(0, deletion))
	visible, err := r.visibleOnes(ctx, tx, q)
	if err != nil {
		return nil, Position{}, err
	}
	reader := newReader(tx)
	found := r.describeDeleted(ctx, reader, visible)
	return found, Position{Number: 1, PerPage: max(len(found), rowsPerPage), Total: len(found)}, reader.err
}

func (r *Rows) describeDeleted(ctx context.Context, reader *reader, rows []deletedRow) (found []DeletedRow) {
	for _, row := range rows {
		e := row.entry
		found = append(found, DeletedRow{
			ID: e.RowID, Title: reader.title(ctx, r, row.Title), Time: time.UnixMicro(e.Created).UTC(), UserID: e.UserID, User: reader.user(ctx, r, e.UserID),
		})
	}
	return found
}

// deletedPage lets the database find the page, unless that needs the content of the rows.
func (r *Rows) deletedPage(ctx context.Context, reader *reader, state State) ([]deletedRow, Position, error) {
	q, wanted := r.restorable(), r.wantedReferences(state)
	if len(wanted) == 0 && search.IsEmpty(state.Search) && !r.restrictions.Narrows(r.def.Name) {
		var entries []deletedEntry
		at, err := q.Page(ctx, reader.tx, state.Page, &entries)
		if err != nil {
			return nil, at, r.explainLog(r.deleted, err)
		}
		page, err := decodeAll(entries)
		return page, at, err
	}
	for _, id := range wanted { // this only skips most other rows
		document, err := encode(id)
		if err != nil {
			return nil, Position{}, err
		}
		q.sql.Where(`d.content LIKE ? ESCAPE '\'`, search.PatternOf(document))
	}
	matches := search.Matcher(state.Search)
	return r.pageWhere(ctx, reader.tx, q, state.Page, func(row keptRow) bool {
		return row.refersToAll(wanted) && (search.IsEmpty(state.Search) || matches(r.searchedText(ctx, reader, row)))
	})
}

// wantedReferences returns the ids in the filters of a state, by the name of their field.
func (t *Table) wantedReferences(state State) map[string]string {
	query, _ := url.ParseQuery(state.Filters) // leaves out a malformed parameter
	wanted := map[string]string{}
	for name := range t.def.References {
		c, _ := t.Column(name)
		if id := query.Get(name); id == filterMine && t.refersToUsers(c) {
			wanted[name] = state.Me
		} else if id != "" && (id != filterNone || c.KeyType == statement.TextKey) && statement.IsStorable(id) {
			wanted[name] = id
		}
	}
	return wanted
}

func (k keptRow) refersToAll(idsByField map[string]string) bool {
	for name, id := range idsByField {
		if value := k.Shown[name]; value.ID != id && !slices.ContainsFunc(value.Tags, func(tag shown) bool { return tag.ID == id }) {
			return false
		}
	}
	return true
}

// pageWhere returns a page of the visible rows of a query that meet a condition, or the last one if there is no such page. It counts up to
// the end of the next page.
func (r *Rows) pageWhere(ctx context.Context, tx *sql.Tx, q *Query, number int, isWanted func(keptRow) bool) (page []deletedRow, at Position, err error) {
	number = min(max(number, 1), maxPage)
	at, from := Position{Number: 1, PerPage: rowsPerPage}, newCatalog(tx)
	for rest := q; ; {
		some, err := r.readDeleted(ctx, tx, rest, statement.Limit(entriesPerRead, 0))
		if err != nil {
			return nil, at, err
		}
		wanted, err := r.keepVisible(ctx, from, slices.DeleteFunc(slices.Clone(some), func(row deletedRow) bool { return !isWanted(row.keptRow) }))
		if err != nil {
			return nil, at, err
		}
		for _, row := range wanted {
			if at.HasMore = at.Total == (number+1)*rowsPerPage; at.HasMore {
				return page, at, nil
			}
			if at.Total++; len(page) == rowsPerPage && at.Number < number {
				page, at.Number = nil, at.Number+1
			}
			if len(page) < rowsPerPage {
				page = append(page, row)
			}
		}
		if len(some) < entriesPerRead {
			return page, at, nil
		}
		last := some[len(some)-1].entry
		rest = q.Where("(d.created, d.id) < (?, ?)", []any{last.Created, last.ID})
	}
}

// keptValue returns a field of a deleted row.
func (k keptRow) keptValue(c Column) shown {
	if value, ok := k.Shown[c.Name]; ok || !c.Is("text") {
		return value
	}
	return shown{Text: k.Columns.text(c.DB)}
}

// searchedText returns the title and all fields of a deleted row, as the viewer reads them.
func (r *Rows) searchedText(ctx context.Context, reader *reader, row keptRow) string {
	parts := []string{reader.title(ctx, r, row.Title)}
	for _, c := range r.recorded() {
		parts = append(parts, reader.text(ctx, r, c, row.keptValue(c)))
	}
	return strings.Join(parts, " ")
}

// detailOf returns the first fields of a deleted row, and the first in which it differs from each of some rows with the same title.
func (r *Rows) detailOf(ctx context.Context, reader *reader, row keptRow, namesakes []keptRow) string {
	var details []string
	for _, c := range r.detailColumns() {
		value, open := row.keptValue(c), len(namesakes)
		text := reader.text(ctx, r, c, value)
		var alike []shown // the values of other rows that only a longer text tells from this one
		namesakes = slices.DeleteFunc(namesakes, func(other keptRow) bool {
			theirs := other.keptValue(c)
			if !lookAlike(ellipsis.Cut(text, maxDetailBytes), ellipsis.Cut(reader.text(ctx, r, c, theirs), maxDetailBytes)) {
				return true
			}
			if value.ID == "" && value.Tags == nil || lookAlike(reader.detailedText(ctx, r, c, value, theirs), reader.detailedText(ctx, r, c, theirs, value)) {
				return false
			}
			alike = append(alike, theirs)
			return true
		})
		if len(alike) > 0 {
			text = reader.detailedText(ctx, r, c, value, alike[0])
		}
		isUsual := len(details) < usualDetails && !c.Is("text") && c.DB != r.title.DB && r.LabelColumn(c).DB != r.title.DB
		if text != "" && (isUsual || len(namesakes) < open) {
			details = append(details, r.LabelOf(r.LabelColumn(c))+": "+ellipsis.Cut(text, maxDetailBytes))
		}
	}
	for _, field := range r.lines {
		count, open := len(row.Lines[field.table.def.Name]), len(namesakes)
		namesakes = slices.DeleteFunc(namesakes, func(other keptRow) bool { return len(other.Lines[field.table.def.Name]) != count })
		if len(namesakes) < open {
			details = append(details, r.LabelOf(field.Column)+": "+r.locale.Count(count))
		}
	}
	if len(namesakes) > 0 {
		details = append(details, "#"+row.id()[max(len(row.id())-shownIDLength, 0):])
	}
	return strings.Join(details, " · ")
}

// detailColumns returns the recorded columns, beginning with the single references, which say where a row belongs.
func (t *Table) detailColumns() []Column {
	isReference := func(c Column) bool { return t.def.References[c.Name] != nil && c.tags == nil }
	return append(Keep(t.recorded(), isReference), slices.DeleteFunc(t.recorded(), isReference)...)
}
