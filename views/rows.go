package views

import (
	"context"
	"iter"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/form"
)

// FieldRerender is the field with which a form asks to be rendered again. It does not begin with _ls_, because servers of earlier
// releases ignore such fields and would take the request for a submit.
const FieldRerender = "ls:render"

// Beginnings of the values of the buttons that change rows.
const (
	addRow    = "add:"
	removeRow = form.RemoveRow
)

// Rerender returns the attributes of a button that makes its form render again with web.Answer.Again, with the user's entries and without
// a submit. The template finds the name in Outcome.Rerender and the entries with [Was].
func Rerender(name string) templ.Attributes {
	return templ.Attributes{"name": FieldRerender, "value": name, "formnovalidate": true}
}

// RerenderOnChange returns the attributes of a field that makes its form render again when the user changes it, for example to fill a
// select that depends on it. It needs JavaScript: put a [Rerender] button into a <noscript> for other visitors.
func RerenderOnChange() templ.Attributes { return templ.Attributes{"data-ls-rerender": true} }

// Row is one of the repeated rows of a form.
type Row struct {
	name string // of the list and the index
}

// Name returns the name of a field in the row, such as "lines.0.qty". For "" it returns that of the row.
func (r Row) Name(field string) string { return strings.TrimSuffix(r.name+"."+field, ".") }

// Remove returns the attributes of a button that removes the row from the form.
func (r Row) Remove() templ.Attributes { return Rerender(removeRow + r.name) }

// AddRow returns the attributes of a button that adds a row to the form.
func AddRow(list string) templ.Attributes { return Rerender(addRow + list) }

// Rows returns the rows of the form around ctx for a field that is a slice of structs, each with its initial values:
//
//	for row, line := range views.Rows(ctx, "lines", order.Lines) {
//		<input type="number" { views.Field(ctx, row.Name("qty"), line.Qty)... }/>
//		<button { row.Remove()... }>Remove</button>
//	}
//	<button { views.AddRow("lines")... }>Add a line</button>
//
// At first there is a row for each item. After a submit or one of these buttons, the rows are those that the user has. A row that the
// user has added has the zero value. Browsers send nothing for a row of unchecked boxes: to keep such a row, give it
// <input type="hidden" name={ row.Name("") }/>.
func Rows[T any](ctx context.Context, list string, items []T) iter.Seq2[Row, T] {
	return func(yield func(Row, T) bool) {
		o := frameOf(ctx).outcome()
		for _, index := range o.rows(list, len(items)) {
			row := Row{list + "." + strconv.Itoa(index)}
			var item T
			if index >= 0 && index < len(items) && !o.isNewRow(row.name+".") {
				item = items[index]
			}
			if !yield(row, item) {
				return
			}
		}
	}
}

// rows returns the indexes of a list's rows. Rows keep their indexes when one is removed, so that what the user types meanwhile stays in
// its row. The receiver may be nil.
func (o *Outcome) rows(list string, initial int) []int {
	if o == nil || o.isNewRow(list) {
		indexes := make([]int, initial)
		for i := range indexes {
			indexes[i] = i
		}
		return indexes
	}
	indexes := form.Rows(o.Values, list)
	if o.Rerender == addRow+list {
		return append(indexes, nextIndex(indexes))
	}
	return slices.DeleteFunc(indexes, func(i int) bool { return o.Rerender == removeRow+list+"."+strconv.Itoa(i) })
}

// isNewRow reports whether a name belongs to the row that is being added. The receiver may be nil.
func (o *Outcome) isNewRow(name string) bool {
	if o == nil {
		return false
	}
	list, ok := strings.CutPrefix(o.Rerender, addRow)
	return ok && strings.HasPrefix(name, list+"."+strconv.Itoa(nextIndex(form.Rows(o.Values, list)))+".")
}

func nextIndex(indexes []int) int {
	if len(indexes) == 0 {
		return 0
	}
	return indexes[len(indexes)-1] + 1
}
