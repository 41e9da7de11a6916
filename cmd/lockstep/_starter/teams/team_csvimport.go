package main

import (
	"context"
	"net/http"

	"example.com/myapp/internal/table"
)

// teamCSVImport defines the import of rows that belong to a team. Its routes need enterTeam.
func teamCSVImport[T any](name, label string, rows table.Scoped[T, TeamID], may teamRight) *csvImport { //nolint:unused // for generated code
	c := defineCSVImport(&csvImport{
		name:    name,
		label:   label,
		rows:    func(team string) table.Importer { return rows.In(TeamID(team)).Importer() },
		scopeOf: func(r *http.Request) string { return string(teamOf(r)) },
		may:     func(ctx context.Context, team string) error { return may(ctx, TeamID(team)) },
		forJob:  func(a *app, ctx context.Context) context.Context { return a.withTeamAccess(ctx, Team{}) },
	})
	forMembers(c.query)
	return c
}
