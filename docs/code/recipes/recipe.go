// Package recipes is the cookbook that docs/guide/forms.md quotes.
package recipes

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
)

const schema = `CREATE TABLE IF NOT EXISTS recipes (id INTEGER PRIMARY KEY, title TEXT NOT NULL UNIQUE, content TEXT NOT NULL)`

// Recipe is the input of a form.
type Recipe struct {
	Title       string        `json:"title"`
	Time        time.Duration `json:"time" label:"Cooking time"`
	Vegan       bool          `json:"vegan"`
	Course      string        `json:"course"`
	Wine        string        `json:"wine"`
	Ingredients []Ingredient  `json:"ingredients"`
	Photo       actors.File   `json:"photo" max:"5MB" accept:"image/*"`
	Author      string        `json:"author" form:"server"`
}

// Ingredient is a row of that form.
type Ingredient struct {
	Name  string `json:"name"`
	Grams int    `json:"grams"`
}

// Validate runs while the user types, and again at the submit.
func (in Recipe) Validate(p *actors.Problems) {
	p.Check("title", strings.TrimSpace(in.Title) != "", "no_title", "Enter a title.")
	p.Check("ingredients", len(in.Ingredients) > 0, "no_ingredients", "Add an ingredient.")
	for i, row := range in.Ingredients {
		p.Check(fmt.Sprintf("ingredients.%d.grams", i), row.Grams > 0, "no_amount", "Enter an amount.")
	}
}

// AddRecipe is a form that writes a table.
var AddRecipe = views.DefineForm[Recipe]("add_recipe")

func insertRecipe(r *http.Request, tx *sql.Tx, in Recipe) (id int64, err error) {
	content, err := json.Marshal(in)
	if err != nil {
		return 0, err
	}
	const insert = `INSERT INTO recipes (title, content) VALUES (?, ?)
		ON CONFLICT (title) DO NOTHING RETURNING id`
	err = tx.QueryRowContext(r.Context(), insert, in.Title, content).Scan(&id)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, actors.RejectField("title", "taken", "There is a recipe with this title.")
	}
	return id, err
}

func setAuthor(r *http.Request, in *Recipe) error {
	in.Author = userOf(r.Context())
	return nil
}

func (s *site) titleIsFree(r *http.Request, in Recipe, p *actors.Problems) error {
	const query = `SELECT EXISTS (SELECT 1 FROM recipes WHERE title = ?)`
	var taken bool
	err := s.db.QueryRowContext(r.Context(), query, in.Title).Scan(&taken)
	p.Check("title", !taken, "taken", "There is a recipe with this title.")
	return err
}

// Stored reads one recipe.
var Stored = livequery.New("recipe", readRecipe, "recipes")

type rowReader interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

func readRecipe(ctx context.Context, db rowReader, id string) (recipe Recipe, err error) {
	var content []byte
	if err := db.QueryRowContext(ctx, `SELECT content FROM recipes WHERE id = ?`, id).Scan(&content); err != nil {
		return recipe, err
	}
	err = json.Unmarshal(content, &recipe)
	return recipe, err
}

var wines = map[string][]string{"main": {"Riesling", "Rioja"}, "dessert": {"Port", "Tokaji"}}
