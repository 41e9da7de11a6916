package table_test

import (
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// The tests share the tables of testdata/schema.sql. The team acme has the members ada and ben, and beta has cy.

type teamID string

const wrongLength = "Enter 1 to 200 characters."

func checkLength(p *actors.Problems, field, text string) {
	p.Check(field, text != "" && len(text) <= 200, "length", wrongLength)
}

type category struct {
	ID   string `json:"id" db:"id" form:"server"`
	Name string `json:"name" db:"name" fieldtag:"title,line,search,sort,export"`
}

func (c category) Validate(p *actors.Problems) { checkLength(p, "name", c.Name) }

type item struct {
	ID         string `json:"id" db:"id" form:"server"`
	Name       string `json:"name" db:"name" fieldtag:"title,line,search,sort,export"`
	Price      cents  `json:"price" db:"price" fieldtag:"sort,export"`
	Stock      int64  `json:"stock" db:"stock" fieldtag:"sort,export" number:"local"`
	Status     string `json:"status" db:"status" fieldtag:"sort,export"`
	Notes      string `json:"notes" db:"notes" fieldtag:"text,search,export"`
	Released   moment `json:"released" db:"released" fieldtag:"sort,export"`
	CategoryID string `json:"category_id" db:"category_id" fieldtag:"null"`
	Category   string `json:"category" db:"c.name" fieldtag:"sort,export" form:"server"`
}

var statuses = []string{"draft", "active"}

func (i item) Validate(p *actors.Problems) {
	checkLength(p, "name", i.Name)
	p.Check("status", slices.Contains(statuses, i.Status), "unknown", "Choose a status.")
}

// sample has an optional field of each kind. All users share its rows.
type sample struct {
	ID  string   `json:"id" db:"id" form:"server"`
	A   string   `json:"a" db:"a" fieldtag:"title,line,search,sort,export"`
	B   *int64   `json:"b" db:"b" fieldtag:"sort,export" number:"local"`
	C   *float64 `json:"c" db:"c" fieldtag:"sort,export" number:"local"`
	D   *cents   `json:"d" db:"d" fieldtag:"sort,export"`
	E   *bool    `json:"e" db:"e" fieldtag:"sort,export"`
	F   moment   `json:"f" db:"f" fieldtag:"sort,export"`
	G   string   `json:"g" db:"g" fieldtag:"sort,export"`
	HID string   `json:"h_id" db:"h_id" fieldtag:"null"`
	H   string   `json:"h" db:"h.a" fieldtag:"sort,export" form:"server"`
}

// contact has only unique fields, apart from its level.
type contact struct {
	ID     string `json:"id" db:"id" form:"server"`
	Email  string `json:"email" db:"email" fieldtag:"title,line,sort,export"`
	SKU    string `json:"sku" db:"sku" fieldtag:"line,sort,export"`
	Level  string `json:"level" db:"level" fieldtag:"sort,export"`
	Number *int64 `json:"number" db:"number" fieldtag:"sort,export" number:"local"`
}

var levels = []string{"low", "medium", "high"}

func (c contact) Validate(p *actors.Problems) {
	p.Check("email", strings.Contains(c.Email, "@"), "email", "Enter an address.")
	p.Check("level", c.Level == "" || slices.Contains(levels, c.Level), "unknown", "Choose a level.")
}

// folder is a tree with a required file.
type folder struct {
	ID       string         `json:"id" db:"id" form:"server"`
	Name     string         `json:"name" db:"name" fieldtag:"title,line,export"`
	ParentID string         `json:"parent_id" db:"parent_id" fieldtag:"null"`
	Parent   string         `json:"parent" db:"p.name" fieldtag:"export" form:"server"`
	Scan     actors.File    `json:"scan" db:"scan" max:"100kB"`
	ScanEdit table.FileEdit `json:"scan_edit" db:"-"`
}

func (f folder) Validate(p *actors.Problems) {
	p.Check("scan", f.Scan.Key != "", "missing", "Choose a file.")
}

// bill has lines, an optional file, and a seller from the members of its team.
type bill struct {
	ID       string         `json:"id" db:"id" form:"server"`
	Subject  string         `json:"subject" db:"subject" fieldtag:"title,line,export"`
	SellerID string         `json:"seller_id" db:"seller_id" fieldtag:"null"`
	Seller   string         `json:"seller" db:"p.name" fieldtag:"export" form:"server"`
	Total    int64          `json:"total" db:"SELECT coalesce(sum(quantity), 0) FROM bill_lines WHERE bill_id = b.id" form:"server"`
	Lines    []billLine     `json:"lines" db:"-"`
	PDF      actors.File    `json:"pdf" db:"pdf"`
	PDFEdit  table.FileEdit `json:"pdf_edit" db:"-"`
}

type billLine struct {
	ID         string `json:"id" db:"id"`
	CategoryID string `json:"category_id" db:"category_id"`
	Category   string `json:"category" db:"c.name" fieldtag:"title" form:"server"`
	Quantity   int64  `json:"quantity" db:"quantity"`
}

func (b bill) Validate(p *actors.Problems) {
	for i, line := range b.Lines {
		p.Check(fmt.Sprintf("lines.%d.quantity", i), line.Quantity > 0, "range", "Enter at least 1.")
	}
}

// fee has the types of values_test.go, and visit has references whose labels are of those types.
type fee struct {
	ID     string `json:"id" db:"id" form:"server"`
	Amount cents  `json:"amount" db:"amount" fieldtag:"title,search,sort,export"`
	Due    moment `json:"due" db:"due" fieldtag:"search,export"`
	Shelf  *shelf `json:"shelf" db:"shelf" fieldtag:"search,export"`
}

type visit struct {
	ID      string `json:"id" db:"id" form:"server"`
	FeeID   string `json:"fee_id" db:"fee_id" fieldtag:"null"`
	Fee     *cents `json:"fee" db:"f.amount" fieldtag:"title,search,sort,export" form:"server"`
	DueID   string `json:"due_id" db:"due_id" fieldtag:"null"`
	Due     moment `json:"due" db:"d.due" fieldtag:"search,export" form:"server"`
	ShelfID string `json:"shelf_id" db:"shelf_id" fieldtag:"null"`
	Shelf   *shelf `json:"shelf" db:"s.shelf" fieldtag:"search,export" form:"server"`
}

// shop is a database with its tables in one language.
type shop struct {
	database
	locale  *table.Locale
	perTeam table.Scope[teamID]
	shared  table.Scope[teamID]
	choices map[string]*table.Choices[teamID]

	categories *table.Table[category, teamID]
	items      *table.Table[item, teamID]
	samples    *table.Table[sample, teamID]
	contacts   *table.Table[contact, teamID]
	folders    *table.Table[folder, teamID]
	bills      *table.Table[bill, teamID]
	fees       *table.Table[fee, teamID]
	visits     *table.Table[visit, teamID]
}

func withShop(t *testing.T, test func(*testing.T, shop)) {
	onBoth(t, func(t *testing.T, d database) { test(t, createShop(d)) })
}

func createShop(d database) shop {
	schema, err := os.ReadFile("testdata/schema.sql")
	must(d.t, err)
	d.prepare()
	must(d.t, table.CreateTables(d.t.Context(), d.DB))
	d.exec(string(schema))
	return defineShop(d, nil)
}

func teamOf(r *http.Request) teamID { return teamID(r.PathValue("team")) }

func defineShop(d database, locale *table.Locale) shop {
	perTeam := table.Scope[teamID]{Column: "team_id", Of: teamOf, RuleReads: map[string]string{"members": "team_id"}, Locale: locale}
	perTeam.Schema = new(table.Schema)
	shared := table.Scope[teamID]{Locale: locale, Schema: perTeam.Schema}
	choices := map[string]*table.Choices[teamID]{
		"category": table.NewChoices[string]("category_choices", perTeam, table.Source{Table: "categories", Label: "name"}),
		"folder":   table.NewChoices[string]("folder_choices", perTeam, table.Source{Table: "folders", Label: "name"}),
		"sample":   table.NewChoices[string]("sample_choices", shared, table.Source{Table: "samples", Label: "a"}),
		"fee":      table.NewChoices[cents]("fee_choices", perTeam, table.Source{Table: "fees", Label: "amount", IsShared: true}),
		"due":      table.NewChoices[moment]("due_choices", perTeam, table.Source{Table: "fees", Label: "due", IsShared: true}),
		"shelf":    table.NewChoices[shelf]("shelf_choices", perTeam, table.Source{Table: "fees", Label: "shelf", IsShared: true}),
		"seller": table.NewChoices[string]("seller_choices", perTeam, table.Source{
			Table: "people", Label: "name", Detail: "email",
			Where: "id IN (SELECT user_id FROM members WHERE team_id = ?)", Reads: map[string]string{"members": "team_id"},
		}),
	}
	lines := table.NewLines[billLine]("bill_id", table.Def{
		Name: "bill_lines", Alias: "l", Joins: []string{"LEFT JOIN categories c ON c.id = l.category_id"},
		References: table.References{"category_id": choices["category"]},
	})
	return shop{
		database: d, locale: locale, perTeam: perTeam, shared: shared, choices: choices,
		categories: table.New[category](perTeam, table.Def{Name: "categories", Alias: "c"}),
		contacts:   table.New[contact](perTeam, table.Def{Name: "contacts", Alias: "c", Enums: table.Enums{"level": levels}}),
		fees:       table.New[fee](shared, table.Def{Name: "fees", Alias: "f"}),
		items: table.New[item](perTeam, table.Def{
			Name: "items", Alias: "i", Joins: []string{"LEFT JOIN categories c ON c.id = i.category_id"},
			Enums: table.Enums{"status": statuses}, References: table.References{"category_id": choices["category"]},
		}),
		samples: table.New[sample](shared, table.Def{
			Name: "samples", Alias: "s", Joins: []string{"LEFT JOIN samples h ON h.id = s.h_id"},
			Enums: table.Enums{"g": {"x", "y"}}, References: table.References{"h_id": choices["sample"]},
		}),
		folders: table.New[folder](perTeam, table.Def{
			Name: "folders", Alias: "f", Joins: []string{"LEFT JOIN folders p ON p.id = f.parent_id"},
			References: table.References{"parent_id": choices["folder"]},
		}),
		bills: table.New[bill](perTeam, table.Def{
			Name: "bills", Alias: "b", Joins: []string{"LEFT JOIN people p ON p.id = b.seller_id"},
			References: table.References{"seller_id": choices["seller"]}, Lines: table.Lines{"lines": lines},
		}),
		visits: table.New[visit](perTeam, table.Def{
			Name: "visits", Alias: "v",
			Joins: []string{
				"LEFT JOIN fees f ON f.id = v.fee_id", "LEFT JOIN fees d ON d.id = v.due_id", "LEFT JOIN fees s ON s.id = v.shelf_id",
			},
			References: table.References{"fee_id": choices["fee"], "due_id": choices["due"], "shelf_id": choices["shelf"]},
		}),
	}
}

// addCategories gives acme the categories tea and jam, and beta the category secret.
func (s shop) addCategories() {
	s.exec(`INSERT INTO categories VALUES ('tea', 'acme', 1, 'Tea'), ('jam', 'acme', 2, 'Jam'), ('secret', 'beta', 3, 'Secret')`)
}

// addItems gives acme the items r01 to r30, of which the last is the newest.
func (s shop) addItems() {
	s.addCategories()
	s.insertNumbered(30, `
		INSERT INTO items (id, team_id, created, name, price, stock, status, notes, released, category_id)
		SELECT 'r' || nn, 'acme', n, 'Item ' || nn, 100 * n, n, 'draft', 'Note ' || nn, '2026-01-30 09:05:00', 'tea' FROM numbers`)
}

// addBills gives acme the bill m1 with the lines a and b, and m2 with the line c.
func (s shop) addBills() {
	s.addCategories()
	s.exec(`
		INSERT INTO bills (id, team_id, created, subject) VALUES ('m1', 'acme', 1, 'March'), ('m2', 'acme', 2, 'May');
		INSERT INTO bill_lines (id, team_id, created, bill_id, position, category_id, quantity) VALUES
			('b', 'acme', 1, 'm1', 1, 'jam', 2), ('a', 'acme', 2, 'm1', 0, 'tea', 1), ('c', 'acme', 3, 'm2', 0, 'tea', 3)`)
}

func requestOf(team teamID, query string) *http.Request {
	r := httptest.NewRequest(http.MethodGet, "/?"+query, nil)
	r.SetPathValue("team", string(team))
	return r
}

// pageOf reads a list for the query of an address.
func pageOf[T any](d database, of *table.Table[T, teamID], team teamID, query string) (page table.Page[T]) {
	d.t.Helper()
	state := of.StateOf(requestOf(team, query))
	must(d.t, d.transact(func(tx *sql.Tx) (err error) {
		page, err = of.List(state).Page(d.t.Context(), tx, state.Page)
		return err
	}))
	return page
}

// The functions below act for the team acme, each in a transaction of its own.

// titlesOf returns the titles on a page of a list, separated by |.
func titlesOf[T any](d database, of *table.Table[T, teamID], query string) string {
	d.t.Helper()
	var titles []string
	for _, row := range pageOf(d, of, "acme", query).Rows {
		titles = append(titles, of.Title(row))
	}
	return strings.Join(titles, "|")
}

func readRow[T any](d database, of *table.Table[T, teamID], id string) T {
	d.t.Helper()
	row, err := of.AllIn("acme").Read(d.t.Context(), d, id)
	must(d.t, err)
	return row
}

func insertRow[T any](d database, of *table.Table[T, teamID], row T) error {
	return d.transact(func(tx *sql.Tx) error {
		_, err := of.AllIn("acme").Insert(d.t.Context(), tx, row)
		return err
	})
}

func updateRow[T any](d database, of *table.Table[T, teamID], id string, change func(*T)) error {
	return d.transact(func(tx *sql.Tx) error {
		return of.AllIn("acme").Update(d.t.Context(), tx, id, func(row *T) error {
			change(row)
			return nil
		})
	})
}

// openEditor reads a row as a form does. The result saves that form, after a change of its entries.
func openEditor[T any](d database, of *table.Table[T, teamID], id string) func(change func(*T)) error {
	shown, entered := readRow(d, of, id), readRow(d, of, id)
	return func(change func(*T)) error {
		change(&entered)
		return d.transact(func(tx *sql.Tx) error {
			return of.AllIn("acme").Update(d.t.Context(), tx, id, func(row *T) error { return of.Apply(actors.NewEdit(shown, entered), row) })
		})
	}
}

func editRow[T any](d database, of *table.Table[T, teamID], id string, change func(*T)) error {
	return openEditor(d, of, id)(change)
}

func deleteRows[T any](d database, of *table.Table[T, teamID], ids ...string) error {
	return d.transact(func(tx *sql.Tx) error {
		_, err := of.AllIn("acme").Delete(d.t.Context(), tx, ids)
		return err
	})
}

// wantRefusal compares what a form would show: its alert, or the messages of its fields like "name: Enter a value.".
func wantRefusal(t *testing.T, what string, err error, wanted string) {
	t.Helper()
	rejected, ok := errors.AsType[*actors.Rejected](err)
	if !ok {
		t.Errorf("%s: got the error %v, want the refusal %q", what, err, wanted)
		return
	}
	var messages []string
	for _, p := range rejected.Problems() {
		messages = append(messages, strings.TrimPrefix(p.Field+": "+p.Message, ": "))
	}
	if messages == nil {
		messages = []string{rejected.Message}
	}
	want(t, what, strings.Join(messages, " "), wanted)
}
