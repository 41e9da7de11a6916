package site

// This file joins the engine of package table to the application. A list gets Import with a variable, an entry in its feature, a line of
// routes and a button:
//
//	var Import = table.NewImport("products", "Products", Rows, site.AsOwner(MayUse), table.MayUndo(site.AsOwner(MayUse)))
//	CSVImport: Import,
//	a.CSVImportRoutes(r, "/products", Import)
//	@ui.ImportButton(list)

import (
	"context"
	"database/sql"
	"errors"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/value"
)

// newTableEngine returns what runs the exports and imports of all features, and deletes the files that no row has.
func (a *App) newTableEngine(ctx context.Context) (*table.Engine, error) {
	var imports []table.Import
	for _, f := range a.features {
		if f.CSVImport != nil {
			imports = append(imports, f.CSVImport)
		}
	}
	return table.NewEngine(ctx, table.Config{
		DB:      a.db.DB,
		Files:   a.config.fileStore,
		Locale:  value.Locale,
		Imports: imports,
		UserID:  func(ctx context.Context) string { return UserOf(ctx).ID },
		AsUser:  a.ContextOfUser,
		Frame:   Shell,
	})
}

// ContextOfUser returns the context in which a job acts for a user, as that user is stored now.
func (a *App) ContextOfUser(ctx context.Context, id string) (context.Context, error) {
	user, err := readUser(ctx, a.db, `users.id = $1`, id)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, actors.ErrUnauthorized
	}
	if err != nil {
		return nil, err
	}
	ctx = WithUser(ctx, user)
	for _, f := range a.features {
		if f.JobContext != nil {
			ctx = f.JobContext(a, ctx)
		}
	}
	return ctx, nil
}

// CSVImportRoutes adds the pages of an import below the route of a list. Call it for each route that shows the list.
func (a *App) CSVImportRoutes(r chi.Router, list string, imp table.Import) {
	a.tables.MountImport(r, a.live, list, imp)
}
