package main

// These tests look for two slips in your own code. They are reminders, and no proof.

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// teamTables returns the tables that have the column team_id.
func teamTables(t *testing.T) []string {
	const list = `
		SELECT group_concat(t.name) FROM sqlite_schema t, pragma_table_info(t.name) c
		WHERE t.type = 'table' AND c.name = 'team_id'`
	const listOnPostgres = `
		SELECT string_agg(table_name, ',') FROM information_schema.columns
		WHERE table_schema = current_schema() AND column_name = 'team_id'`
	s := openSite(t)
	statement := list
	if isPostgres(s.config.databaseURL) {
		statement = listOnPostgres
	}
	var names string
	must(t, s.db.QueryRow(statement).Scan(&names))
	return strings.Split(names, ",")
}

// This test sees only whole statements that are one string in this package. It looks for team_id in a comparison with an argument, or in
// the columns of an INSERT.
func TestStatementsNameTheirTeam(t *testing.T) {
	usesTable := regexp.MustCompile(`(?i)\b(FROM|JOIN|UPDATE|INTO)\s+"?(` + strings.Join(teamTables(t), "|") + `)\b`)
	isStatement := regexp.MustCompile(`^.\s*(SELECT|INSERT|UPDATE|DELETE|WITH|select|insert into|update \w+ set|delete from|with)\b`)
	namesTeam := regexp.MustCompile(`(?i)\bteam_id"?\s*(=|IN\s*\()\s*[$?]|INTO[^()]+\([^)]*\bteam_id\b|-- all teams`)
	files, err := filepath.Glob("*.go")
	must(t, err)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		positions := token.NewFileSet()
		code, err := parser.ParseFile(positions, file, nil, 0)
		must(t, err)
		for node := range ast.Preorder(code) {
			text, ok := node.(*ast.BasicLit)
			if ok && isStatement.MatchString(text.Value) && usesTable.MatchString(text.Value) && !namesTeam.MatchString(text.Value) {
				t.Errorf(`%s: add team_id to this statement, or "-- all teams": %s`, positions.Position(text.Pos()), text.Value)
			}
		}
	}
}

func TestLiveQueriesOfTeamsFollowTheMemberships(t *testing.T) {
	exempt := []string{TeamsOfUser.Name()} // their rules do not depend on a membership
	tables := teamTables(t)
	for _, f := range features() {
		for _, typ := range f.types {
			name, query := typ.Definition().Name, typ.Definition().LiveQuery
			if query == nil || slices.Contains(exempt, name) || slices.Contains(query.RuleTables, "memberships") {
				continue
			}
			for _, read := range query.Tables {
				if slices.Contains(tables, read) {
					t.Errorf("the live query %s reads %s: wrap it in forMembers, or a removed member gets its updates", name, read)
				}
			}
		}
	}
}
