package table

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// maxSelected limits a Selection, because each id is a parameter of one statement.
const maxSelected = 1000

// Selection is the input of a form that acts on checked rows.
type Selection struct {
	IDs []string `json:"ids"`
}

// Validate implements actors.Validator.
func (in Selection) Validate(p *actors.Problems) {
	p.Check("", len(in.IDs) > 0, "nothing_selected", "Select at least one row.")
	p.Check("", len(in.IDs) <= maxSelected, "too_many", fmt.Sprintf("Select at most %d rows, not %d.", maxSelected, len(in.IDs)))
}

// Exec runs a statement in which :ids stands for the list of ids, and returns the number of rows that it has changed. A visitor can send
// any id, so the statement must also check the owner, if rows have one:
//
//	table.Exec(ctx, tx, `UPDATE products SET stock = 0 WHERE id IN (:ids) AND owner = $1`, selected.IDs, ownerOf(ctx))
//
// Its error has passed through Explain. For a table with a Def, use Rows.Set, which names the owner itself.
func Exec(ctx context.Context, tx *sql.Tx, statement string, ids []string, args ...any) (int64, error) {
	args = slices.Clone(args)
	var parameters []string
	for _, id := range ids {
		if isStorable(id) {
			args = append(args, id)
			parameters = append(parameters, "$"+strconv.Itoa(len(args)))
		}
	}
	if len(parameters) == 0 {
		return 0, nil
	}
	return exec(ctx, tx, strings.ReplaceAll(statement, ":ids", strings.Join(parameters, ", ")), args)
}

// ExecOne is Exec for one row, whose id is $1 in the statement. If there is no such row, the error gives the form the status 404.
func ExecOne(ctx context.Context, tx *sql.Tx, statement, id string, args ...any) error {
	gone := errDeleted()
	if !isStorable(id) {
		return gone
	}
	count, err := exec(ctx, tx, statement, append([]any{id}, args...))
	if err == nil && count == 0 {
		return gone
	}
	return err
}

func errDeleted() error {
	return web.Fail(http.StatusNotFound, "deleted", "This record was deleted.")
}

func exec(ctx context.Context, tx *sql.Tx, statement string, args []any) (int64, error) {
	count, err := write(ctx, tx, statement, args)
	return count, Explain(err)
}

// Counted returns the flash message for a number of rows: Counted("product", "products", "deleted") says "2 products are deleted."
func Counted(singular, plural, done string) web.ResultText {
	return web.Result(func(_ *http.Request, count int64) string {
		switch count {
		case 0:
			return fmt.Sprintf("No %s has changed.", singular)
		case 1:
			return fmt.Sprintf("1 %s is %s.", singular, done)
		}
		return fmt.Sprintf("%d %s are %s.", count, plural, done)
	})
}

// isStorable reports whether PostgreSQL accepts a text.
func isStorable(text string) bool {
	return utf8.ValidString(text) && !strings.ContainsRune(text, 0)
}

// Explain turns the violation of a foreign key or of a unique index into a message for the form. It returns any other error as it is.
// It logs each violated constraint.
func Explain(err error) error {
	v := violationOf(err)
	if v.kind != "" {
		v.log()
	}
	return v.rejection(err)
}

func (v violation) rejection(err error) error {
	switch v.kind {
	case foreignKey:
		return actors.Reject("in_use", "Nothing was changed, because a record would then refer to one that is deleted.")
	case unique:
		return actors.Reject("taken", "Nothing was changed, because such a record already exists.")
	}
	return err
}
