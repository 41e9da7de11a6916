package table_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// followed returns the tables of a live query like "fees items/team_id", each with the column of its key.
func followed(query actors.AnyType) string {
	def := query.Definition().LiveQuery
	var tables []string
	for _, name := range def.Tables {
		tables = append(tables, strings.TrimSuffix(name+"/"+def.Keys[name].Column, "/"))
	}
	return strings.Join(slices.Sorted(slices.Values(tables)), " ")
}

func TestTablesAndKeysOfLiveQueriesFollowFromTheDef(t *testing.T) {
	t.Parallel()
	s := defineShop(database{}, nil)
	alsoOfOthers := table.New[category](s.perTeam, table.Def{
		Name: "categories", Alias: "c", Reads: map[string]string{"categories": "", "items": "team_id"},
	})
	for _, c := range []struct {
		query  actors.AnyType
		tables string
	}{
		{table.NewList("a", s.items, s.items.List), "categories/team_id items/team_id members/team_id"},
		{table.NewList("b", s.visits, s.visits.List), "fees members/team_id visits/team_id"},
		{table.NewList("c", s.bills, s.bills.List), "bill_lines/team_id bills/team_id members/team_id people"},
		{table.NewOne("d", s.bills), "bill_lines/team_id bills/team_id categories/team_id members/team_id people"},
		{table.NewOne("e", alsoOfOthers), "categories items/team_id members/team_id"},
		{s.choices["category"], "categories/team_id members/team_id"},
		{s.choices["seller"], "members/team_id people"},
	} {
		def := c.query.Definition()
		want(t, "tables of "+def.Name, followed(c.query), c.tables)
		want(t, "rule tables of "+def.Name, fmt.Sprint(def.LiveQuery.RuleTables), "[members]")
		want(t, "interval of "+def.Name, def.LiveQuery.Every, 15*time.Minute)
	}
	shared := table.NewList("f", s.samples, s.samples.List).Every(time.Minute)
	want(t, "shared rows", followed(shared), "samples")
	want(t, "own interval", shared.Definition().LiveQuery.Every, time.Minute)
}

func TestOpenPagesShowAChangeOfAReferencedRowOrOfALine(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addBills()
		must(t, insertRow(s.database, s.items, item{Name: "Sencha", CategoryID: "tea"}))
		items, bills, first := s.ada.Get(acme+"/items"), s.ada.Get(acme+"/bills"), s.ben.Get(acme+"/bills/row/m1/")
		s.exec(`UPDATE categories SET name = 'Tools' WHERE id = 'tea'`)
		waitForJSON(items, "Tools")
		waitForJSON(first, "Tools")

		s.exec(`UPDATE bill_lines SET quantity = 70 WHERE id = 'a'`)
		waitForJSON(bills, ":72,")
		waitForJSON(first, ":70}")
		s.exec(`DELETE FROM bills WHERE id = 'm1'`)
		first.WaitNone(`output:contains("March")`)
	})
}

// The site does not check its rules at intervals, so only the table of the rule can end the pages.
func TestOpenPagesEndWithTheMembershipOfTheirViewer(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addItems()
		list, row, hers := s.ben.Get(acme+"/items"), s.ben.Get(acme+"/items/row/r01/"), s.ada.Get(acme+"/items")
		s.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		list.Wait("[data-ls-status=denied]")
		row.Wait("[data-ls-status=denied]")
		s.exec(`UPDATE items SET name = 'Unseen'`)
		waitForJSON(hers, "Unseen")
		want(t, "he has got it", strings.Contains(s.ben.Received(), "Unseen"), false)
	})
}

func TestChangeInAnotherScopeCausesNoRead(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		shop.addItems()
		s := shop.serve(t)
		reads := func() map[string]int64 {
			counts := map[string]int64{}
			for _, query := range s.rt.LiveQueries() {
				counts[query.Name] = query.Reads
			}
			return counts
		}
		list, theirs := s.ada.Get(acme+"/items"), s.cy.Get(beta+"/categories")
		const changes = 8
		before := reads()
		for i := range changes {
			s.exec(`UPDATE categories SET name = $1 WHERE team_id = 'beta'`, fmt.Sprint("Change ", i))
			waitForJSON(theirs, fmt.Sprint("Change ", i))
		}
		s.exec(`UPDATE categories SET name = 'Own' WHERE team_id = 'acme'`)
		waitForJSON(list, "Own")
		if count := reads()["items"] - before["items"]; count > 2 { // a page that has just opened can be read once more
			t.Errorf("the list was read %d times for one change of its own and %d of another scope", count, changes)
		}
	})
}

func TestEachWayToARowAsksTheRuleOfReaders(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addBills()
		s.attachPDF("March")
		for _, path := range []string{"/bills", "/bills.csv", "/bills/row/m1/", "/bills/row/m1/pdf"} {
			wantPart(t, "a member's "+path, s.download(s.ada, acme+path), "March")
			want(t, "a stranger's "+path+" is refused", s.isRefused(s.cy, acme+path, ""), true)
			s.status(s.cy, beta+path)
		}
		want(t, "a stranger's choices are refused", s.isRefused(s.cy, acme+"/choices/category", ""), true)
		want(t, "the stranger has got a text", strings.Contains(s.cy.Received(), "March") || strings.Contains(s.cy.Received(), "Jam"), false)
		s.exec(`INSERT INTO members VALUES ('beta', 'ada')`)
		for _, path := range []string{beta + "/bills/row/m1/pdf", acme + "/bills/row/m1/subject", acme + "/bills/row/m2/pdf"} {
			want(t, path, s.status(s.ada, path), http.StatusNotFound)
		}
	})
}

func TestExportAndFileAreRefusedWithoutARule(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addBills()
		s.attachPDF("March")
		want(t, "export is refused", s.isRefused(s.ada, acme+"/bills.csv", ""), true)
		want(t, "file is refused", s.isRefused(s.ada, pdfOfFirstBill, ""), true)
	}, idle, func(p *program) { p.types, p.rules = actors.Rules(p.rules...).Types, nil })
}

func TestChoicesOfferTheRowsOfTheirScopeWithAnExactMatchFirst(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addCategories()
		s.exec(`INSERT INTO categories VALUES ('blank', 'acme', 1, ''); UPDATE people SET name = 'Sam' WHERE id <> 'cy'`)
		s.insertNumbered(30, `INSERT INTO samples (id, created, a) SELECT 'r' || n, n, CASE n WHEN 30 THEN 'Tea' ELSE 'Black tea' END FROM numbers`)
		for query, labels := range map[string]string{
			"category":           "Jam|Tea",
			"category?q=secret":  "",
			"category?id=secret": "",
			"category?id=tea":    "Tea",
			"category?id=blank":  "Untitled",
			"seller":             "Sam (ada@example.com)|Sam (ben@example.com)",
			"seller?id=ben":      "Sam",
			"sample?q=tea":       "Tea|Black tea|Black tea|Black tea|Black tea",
		} {
			want(t, query, s.ada.Load(acme+"/choices/"+query).Text("#choices"), labels)
		}
	}, idle)
}

func TestListFollowsTheReferenceOfALineThatItsExpressionNames(t *testing.T) {
	t.Parallel()
	type named struct {
		ID    string     `json:"id" db:"id" form:"server"`
		First string     `json:"first" db:"SELECT min(c.name) FROM bill_lines l JOIN categories c ON c.id = l.category_id WHERE l.bill_id = b.id" fieldtag:"title" form:"server"`
		Lines []billLine `json:"lines" db:"-"`
	}
	s := defineShop(database{}, nil)
	lines := table.NewLines[billLine]("bill_id", table.Def{
		Name: "bill_lines", Alias: "l", Joins: []string{"LEFT JOIN categories c ON c.id = l.category_id"},
		References: table.References{"category_id": s.choices["category"]},
	})
	bills := table.New[named](s.perTeam, table.Def{Name: "bills", Alias: "b", Lines: table.Lines{"lines": lines}})
	wantPart(t, "tables", followed(table.NewList("a", bills, bills.List)), "categories")
}
