package importer

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// IDIn returns the id that a row has in a reference.
func (im *Importer) IDIn(row ImportedRow, field string) string {
	c, _ := im.rows.Column(field)
	return c.In(row.row).String()
}

// WithID returns a copy of a row that has an id in a reference, and no problem there.
func (im *Importer) WithID(row ImportedRow, field, id string) ImportedRow {
	c, _ := im.rows.Column(field)
	row.row = rows.CopyOf(row.row)
	c.In(row.row).SetString(id)
	row.Problems = slices.DeleteFunc(slices.Clone(row.Problems), func(p actors.Problem) bool { return p.Field == field })
	return row
}

// ChoicesWithin returns the visible rows to which a narrowed reference can lead if the other one has an id.
func (im *Importer) ChoicesWithin(ctx context.Context, tx *sql.Tx, field, id string) ([]rows.Choice, error) {
	return im.rows.ChoicesWithin(ctx, tx, field, id)
}

// NarrowingProblems returns for each row what a write of some of its fields would refuse among the narrowed references.
func (im *Importer) NarrowingProblems(ctx context.Context, tx *sql.Tx, imported []ImportedRow, fields [][]string) ([][]actors.Problem, error) {
	all, columns := make([]any, len(imported)), make([][]rows.Column, len(imported))
	for i, row := range imported {
		all[i], columns[i] = row.row, im.columnsNamed(fields[i])
	}
	results, err := im.rows.NarrowingErrors(ctx, tx, all, columns)
	problems := make([][]actors.Problem, len(results))
	for i, result := range results {
		if problems[i] = im.faultsOfRow(result); problems[i] == nil && result != nil {
			return nil, result
		}
	}
	return problems, err
}
