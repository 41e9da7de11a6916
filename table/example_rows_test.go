package table_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

// KitchenID is the type of a scope, so that another id does not compile in its place.
type KitchenID string

// Recipe refers to a cook, and has lines.
type Recipe struct {
	ID     string       `json:"id" db:"id" form:"server"`
	Name   string       `json:"name" db:"name" fieldtag:"title,line,search,sort"`
	CookID string       `json:"cook_id" db:"cook_id" label:"Cook"`
	Cook   string       `json:"cook" db:"c.name" fieldtag:"sort" form:"server"`
	Steps  []RecipeStep `json:"steps" db:"-"`
}

// Validate makes the reference required, in a form and in an import. An optional one needs the fieldtag null instead.
func (in Recipe) Validate(p *actors.Problems) {
	p.Check("cook_id", in.CookID != "", "missing", "Choose the cook.")
}

// RecipeStep is a line of a Recipe.
type RecipeStep struct {
	ID   string `json:"id" db:"id"`
	Text string `json:"text" db:"text" fieldtag:"title,line"`
}

const createRecipes = `
	CREATE TABLE cooks (id text PRIMARY KEY, created bigint NOT NULL, kitchen text NOT NULL, name text NOT NULL);
	CREATE TABLE recipes (
		id text PRIMARY KEY, created bigint NOT NULL, kitchen text NOT NULL, name text NOT NULL, cook_id text NOT NULL REFERENCES cooks
	);
	CREATE TABLE recipe_steps (
		id text PRIMARY KEY, created bigint NOT NULL, kitchen text NOT NULL, text text NOT NULL,
		recipe_id text NOT NULL REFERENCES recipes ON DELETE CASCADE, position integer NOT NULL
	);
	INSERT INTO cooks VALUES ('ada', 1, 'north', 'Ada'), ('ben', 2, 'south', 'Ben');`

var (
	perKitchen = table.Scope[KitchenID]{Column: "kitchen", Of: func(r *http.Request) KitchenID { return KitchenID(r.PathValue("kitchen")) }}

	// A page offers these with views.Combobox and cookChoices.In(kitchen). They need a rule.
	cookChoices = table.NewChoices[string]("cook_choices", perKitchen, table.Source{Table: "cooks", Label: "name"})

	recipeRows = table.New[Recipe](perKitchen, table.Def{
		Name:       "recipes",
		Alias:      "r",
		Joins:      []string{`LEFT JOIN cooks c ON c.id = r.cook_id`},
		References: table.References{"cook_id": cookChoices},
		Lines:      table.Lines{"steps": table.NewLines[RecipeStep]("recipe_id", table.Def{Name: "recipe_steps", Alias: "s"})},
	})
)

// A row is stored with its lines, and can refer only to rows of its own scope. A handler would use For(r) in place of In.
func ExampleRows() {
	ctx := context.Background()
	db, err := sql.Open("sqlite", ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = tx.Rollback() }()
	if _, err := tx.ExecContext(ctx, createRecipes); err != nil {
		log.Fatal(err)
	}
	north, south := recipeRows.AllIn("north"), recipeRows.AllIn("south")

	id, err := north.Insert(ctx, tx, Recipe{Name: " Green   tea ", CookID: "ada", Steps: []RecipeStep{{Text: "Boil water."}}})
	if err != nil {
		log.Fatal(err)
	}
	err = north.Update(ctx, tx, id, func(row *Recipe) error {
		row.Steps = append(row.Steps, RecipeStep{Text: "Let it cool."})
		return nil
	})
	if err != nil {
		log.Fatal(err)
	}
	tea, err := north.Read(ctx, tx, id)
	fmt.Println(tea.Name, "by", tea.Cook, "has", len(tea.Steps), "steps:", err)

	_, err = north.Insert(ctx, tx, Recipe{Name: "Soup", CookID: "ben"})
	fmt.Println(err)
	deleted, err := south.Delete(ctx, tx, []string{id})
	fmt.Println(deleted, err)
	// Output:
	// Green tea by Ada has 2 steps: <nil>
	// invalid_fields: This no longer exists. Choose another.
	// 0 <nil>
}
