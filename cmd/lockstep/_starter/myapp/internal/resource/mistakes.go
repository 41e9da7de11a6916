package resource

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
)

// mistakeError is a mistake in a feature. It names the fix.
type mistakeError string

func (e mistakeError) Error() string { return string(e) }

// need stops the program at its start unless a condition holds.
func (c *core) need(holds bool, format string, args ...any) {
	if !holds {
		panic(c.mistake(format, args...).Error())
	}
}

func (c *core) mistake(format string, args ...any) error {
	return mistakeError(fmt.Sprintf("resource %s: %s", c.def.Plural, fmt.Sprintf(format, args...)))
}

// needField returns the field that a part names.
func (c *core) needField(part, name string, kind table.FieldKind) table.Field {
	f, err := c.fields.find(c, part, name, kind)
	if err != nil {
		panic(err.Error())
	}
	return f
}

// find returns the field of a kind that a call names, or else an error with those that it could name.
func (all fields) find(c *core, call, name string, kind table.FieldKind) (table.Field, error) {
	if f := all.named(name); f.Kind == kind {
		return f, nil
	}
	fitting := []string{}
	for _, f := range all {
		if f.Kind == kind {
			fitting = append(fitting, f.Name)
		}
	}
	return table.Field{}, c.mistake("%s needs a field of the kind %s, and %q is none of %q", call, kind, name, fitting)
}

// checkTemplates renders the cells and the inputs of a new row with one line, so that a field that the table lacks stops the start.
func (c *core) checkTemplates() {
	v, row := View{core: c}, c.table.newRow()
	for _, f := range c.fields {
		if f.Kind == table.LinesField {
			row.field(f).Set(reflect.MakeSlice(row.field(f).Type(), 1, 1))
		}
	}
	head := checkTemplate(func() templ.Component { return v.cells(ui.Cells{IsHead: true}, row) })
	for _, link := range sortLink.FindAllStringSubmatch(head, -1) {
		c.need(c.fields.named(link[1]).IsSorted, "a cell sorts by %q, so a field with this name in JSON needs the fieldtag sort", link[1])
	}
	for _, section := range c.belowFacts {
		checkTemplate(func() templ.Component { return section(v, row) })
	}
	if c.pages.fields != nil {
		checkTemplate(func() templ.Component { return c.pages.fields(Form{View: v, row: row, isCheck: true}, row.value) })
	}
}

var sortLink = regexp.MustCompile(`href="\?sort=-?(\w+)"`)

// checkTemplate returns the HTML of a template. It ignores each failure but a mistake, because a template may need a request.
func checkTemplate(template func() templ.Component) (html string) {
	var rendered strings.Builder
	var err error
	defer func() {
		_ = recover()
		if mistake, ok := errors.AsType[mistakeError](err); ok {
			panic(mistake.Error())
		}
	}()
	err = template().Render(context.Background(), &rendered)
	return rendered.String()
}
