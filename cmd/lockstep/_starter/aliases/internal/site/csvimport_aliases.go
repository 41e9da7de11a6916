package site

// This file keeps the resources of Lockstep 0.6 running on the package table of the library. When no code uses its names, delete it
// together with internal/table/alias_*.go.

import (
	"context"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	library "github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/table"
)

// FindUnusedFiles enqueues the job of table.Engine that has this name.
var FindUnusedFiles = actors.Job[actors.None]("find_unused_files")

// csvImport is the import of one list.
type csvImport struct { //nolint:unused // for generated code
	library.Import
}

// ownedCSVImport defines the import of rows that each belong to a user.
func ownedCSVImport[T any](name, label string, rows table.Scoped[T, string], may func(context.Context) error) *csvImport { //nolint:unused // for generated code
	return &csvImport{rows.NewImport(name, label, func(r *http.Request) string { return OwnerOf(r.Context()) }, nil, AsOwner(may))}
}

// sharedCSVImport defines the import of rows that have no owners.
func sharedCSVImport[T any](name, label string, rows table.Rows[T], may func(context.Context) error) *csvImport { //nolint:unused // for generated code
	return &csvImport{rows.NewImport(name, label, InAnyScope(may))}
}

// under says that a parameter of the list's path, if it has one, is the id for a reference.
func (c *csvImport) under(parameter, field string) *csvImport { //nolint:unused // for generated code
	c.Import = c.Under(parameter, field)
	return c
}
