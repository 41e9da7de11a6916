package csvimport

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

const (
	maxRecent   = 20
	rowsPerPage = 25
	// maxListed is the number of characters after which a Listing cuts a cell. The download has the whole.
	maxListed = 400
)

// Address is the parameter of ReadView. It repeats the fields of Ref, because livequery.Query.Key finds none in an embedded struct.
type Address struct {
	Resource string `json:"resource"`
	UserID   string `json:"user_id"`
	Scope    string `json:"scope"`
	ID       string `json:"import_id"`
	Page     int    `json:"page"` // of the problems

	RecordPage int `json:"record_page,omitempty"` // of View.Records
	NewerPage  int `json:"newer_page,omitempty"`  // of View.Newer
}

// At returns the address of the import with a page of each of its lists.
func (r Ref) At(page, recordPage int) Address {
	return Address{Resource: r.Resource, UserID: r.UserID, Scope: r.Scope, ID: r.ID, Page: page, RecordPage: recordPage}
}

// Ref returns the import at the address.
func (at Address) Ref() Ref {
	return Ref{Resource: at.Resource, UserID: at.UserID, Scope: at.Scope, ID: at.ID}
}

// View is what a page shows: one import, or the recent ones if the address has no ID.
type View struct {
	Recent []Import

	Import
	Samples []Sample
	Errors  Listing
	Records Listing // the changes before the import, or the kept rows after its undo
	Newer   Listing // the stored values that stay, before the import
}

// Listing is one page of a list. The cells of its rows are short.
type Listing struct {
	Rows  []csvfile.Row
	Pages rows.Position
}

func newListing(page, total int) (l Listing, skipped int) {
	l.Pages = rows.Position{Number: min(max(page, 1), (total-1)/rowsPerPage+1), PerPage: rowsPerPage, Total: total}
	return l, (l.Pages.Number - 1) * rowsPerPage
}

// ReadView is the function of a live query of the tables of imports.
func ReadView(ctx context.Context, tx *sql.Tx, at Address) (v View, err error) {
	if at.ID == "" {
		const recent = `user_id = $1 AND resource = $2 AND scope = $3 AND state NOT IN ('uploading', 'expired') ORDER BY created DESC LIMIT $4`
		v.Recent, err = readWhere(ctx, tx, recent, at.UserID, at.Resource, at.Scope, maxRecent)
		for i := range v.Recent {
			v.Recent[i].Layout = Layout{}
		}
		return v, err
	}
	if v.Import, err = Find(ctx, tx, at.Ref()); err != nil || v.State.IsRunning() {
		return v, err
	}
	if v.Errors, err = readErrors(ctx, tx, v.Import, at.Page); err != nil {
		return v, err
	}
	if !v.State.IsWaiting() {
		v.Records, err = readListing(ctx, tx, v.ID, keptList, at.RecordPage, v.Kept)
		return v, err
	}
	if v.Records, err = readListing(ctx, tx, v.ID, changeList, at.RecordPage, v.Changes); err != nil {
		return v, err
	}
	if v.Newer, err = readListing(ctx, tx, v.ID, newerList, at.NewerPage, v.NewerValues); err != nil {
		return v, err
	}
	v.Samples, err = readSamples(ctx, tx, v.Import)
	return v, err
}

func readErrors(ctx context.Context, tx *sql.Tx, imp Import, page int) (Listing, error) {
	if imp.Problems == 0 {
		return Listing{}, nil
	}
	l, skipped := newListing(page, imp.Problems)
	problems, err := rows.ReadAll[Problem](ctx, tx, selectProblems+`ORDER BY line, number LIMIT $2 OFFSET $3`, imp.ID, rowsPerPage, skipped)
	for _, p := range problems {
		l.Rows = append(l.Rows, csvfile.Row{Number: p.Row, Cells: []string{p.Head, p.Cell, p.Message}})
	}
	return l, err
}

func readListing(ctx context.Context, tx *sql.Tx, id string, k kind, page, total int) (Listing, error) {
	if total == 0 {
		return Listing{}, nil
	}
	l, skipped := newListing(page, total)
	for len(l.Rows) < rowsPerPage {
		part, err := readFrom[csvfile.Row](ctx, tx, id, k, skipped+len(l.Rows))
		if len(part) == 0 || err != nil {
			return l, err
		}
		for _, row := range part[:min(len(part), rowsPerPage-len(l.Rows))] {
			if last := len(row.Cells) - 1; k != keptList {
				row.Cells[last-1], row.Cells[last] = showDifference(row.Cells[last-1], row.Cells[last])
			}
			for i, cell := range row.Cells {
				row.Cells[i] = cutAfter(cell, maxListed)
			}
			l.Rows = append(l.Rows, row)
		}
	}
	return l, nil
}
