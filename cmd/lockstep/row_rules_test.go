//go:build unix

package main

import (
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// These pages have an application of their own, because the generatedApplication has other orders, photos and technicians.
func TestGuidesOfRowsAndRecipeForTokens(t *testing.T) {
	t.Parallel()
	s := newApplication.copy(t)
	s.followPage(readFile(t, "../../docs/guide/row-rules.md"))
	s.followPage(readFile(t, "../../docs/recipes/api-token.md"))
	s.followPage(readFile(t, "../../docs/guide/row-workflows.md"))
	s.numberMigrations()
	const testsOfPages = "../../internal/repotest/testdata/manual"
	must(t, manualtest.Files{
		"guide_test.go":     readFile(t, testsOfPages, "guide-row-rules_test.go.txt"),
		"workflows_test.go": readFile(t, testsOfPages, "guide-row-workflows_test.go.txt"),
		"recipe_test.go":    readFile(t, testsOfPages, "recipes-api-token_test.go.txt"),
	}.Write(s.dir))
	s.run("make generate")
	s.buildTests(". ./features/orders ./features/reminders")

	t.Run("SQLite", func(t *testing.T) {
		s := s.in(t, s.dir)
		s.runWithoutSkips(testsOf(".") + " -test.v")
		s.run(testsOf("features/orders")) // the reader's edits must not break the generated tests
		s.runWithoutSkips(testsOf("features/reminders") + " -test.v")
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		s := s.in(t, s.dir)
		s.env["TEST_DATABASE_URL"] = emptyPostgres(t)
		s.runWithoutSkips(testsOf(".") + " -test.v -test.run 'TestGuide|TestRecipe'")
	})
}
