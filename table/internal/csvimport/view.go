package csvimport

import (
	"context"
	"database/sql"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

const (
	maxRecent       = 20
	problemsPerPage = 25
)

// Address is the parameter of ReadView. It repeats the fields of Ref, because livequery.Query.Key finds none in an embedded struct.
type Address struct {
	Resource string `json:"resource"`
	UserID   string `json:"user_id"`
	Scope    string `json:"scope"`
	ID       string `json:"import_id"`
	Page     int    `json:"page"` // of the problems
}

// At returns the address of a page of the import's problems.
func (r Ref) At(page int) Address {
	return Address{Resource: r.Resource, UserID: r.UserID, Scope: r.Scope, ID: r.ID, Page: page}
}

// Ref returns the import at the address.
func (at Address) Ref() Ref {
	return Ref{Resource: at.Resource, UserID: at.UserID, Scope: at.Scope, ID: at.ID}
}

// View is what a page shows: one import, or the recent ones if the address has no ID.
type View struct {
	Recent []Import

	Import
	WasImported bool      // another import has stored rows of the same file in the same list
	Listed      []Problem // one page of them
	Pages       rows.Position
}

// ReadView is the function of a live query of the tables csv_imports and csv_import_problems.
func ReadView(ctx context.Context, tx *sql.Tx, at Address) (v View, err error) {
	if at.ID == "" {
		const recent = `user_id = $1 AND resource = $2 AND scope = $3 AND state NOT IN ('uploading', 'expired') ORDER BY created DESC LIMIT $4`
		v.Recent, err = readWhere(ctx, tx, recent, at.UserID, at.Resource, at.Scope, maxRecent)
		return v, err
	}
	if v.Import, err = Find(ctx, tx, at.Ref()); err != nil || v.State.IsRunning() {
		return v, err
	}
	const earlier = `
		SELECT EXISTS (SELECT 1 FROM csv_imports WHERE digest = $1 AND resource = $2 AND scope = $3 AND id <> $4 AND (stored > 0 OR state = 'storing'))`
	if err := tx.QueryRowContext(ctx, earlier, v.Digest, v.Resource, v.Scope, v.ID).Scan(&v.WasImported); err != nil || v.Problems == 0 {
		return v, err
	}
	v.Pages = rows.Position{Number: min(max(at.Page, 1), (v.Problems-1)/problemsPerPage+1), PerPage: problemsPerPage, Total: v.Problems}
	const page = selectProblems + `ORDER BY line, number LIMIT $2 OFFSET $3`
	v.Listed, err = rows.ReadAll[Problem](ctx, tx, page, v.ID, problemsPerPage, (v.Pages.Number-1)*problemsPerPage)
	return v, err
}

// Remark returns what the user should know about the column at an index: why it is left out, or how its unclear cells are read.
func (imp Import) Remark(index int, into *rows.Importer) string {
	h, column, l := headsOf(into), imp.Columns[index], into.Locale
	isSame := func(name string) bool { return caseless(name) == caseless(column.Head) }
	f, isMatched := findField(imp.withKeys(h.fields), imp.Fields[index])
	switch {
	case f.HasKeys:
		return l.Say(textReadAsKeys)
	case isMatched && f.Kind == locale.Date && column.Dates.HasShortYears:
		return strings.TrimSpace(column.Dates.remark(l) + " " + l.Say(textShortYears))
	case isMatched && f.Kind == locale.Date:
		return column.Dates.remark(l)
	case isMatched && f.Kind == locale.Number:
		return column.Numbers.remark(l)
	case isMatched, column.Head == "":
		return ""
	case len(slices.DeleteFunc(slices.Clone(imp.Columns), func(c Column) bool { return !isSame(c.Head) })) > 1:
		return l.Say(textSameHead)
	case slices.ContainsFunc(h.exported, isSame) && !slices.ContainsFunc(h.fields, func(f rows.ImportField) bool { return isSame(f.Label) }):
		return l.Say(textOnlyExported)
	}
	return ""
}

func (c Clues) remark(l *locale.Locale) string {
	if len(c.Unclear) == 0 || c.needsAnswer() {
		return ""
	}
	return l.Say(textReadAs, "{example}", c.Unclear[0], "{meaning}", Readings(l, c.Unclear[0])[c.Seen[0]])
}
