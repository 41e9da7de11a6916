package resource

import (
	"context"
	"io"
	"reflect"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

// Form has the inputs that need choices or an address. Package ui has the others.
type Form struct {
	View View

	row     anyRow
	isCheck bool // the program is starting, and cannot read choices yet
}

// Reference chooses a row for one of the References of the table or of its lines. The id and the title are the stored ones.
func (f Form) Reference(label, name, id string, title any, attributes ...templ.Attributes) templ.Component {
	at := f.locate(name)
	field, err := at.fields.find(f.View.core, "Form.Reference", at.name, table.ReferenceField)
	if err != nil || f.isCheck {
		return failure(err)
	}
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		offered := f.View.core.choices[at.slice+at.name](f.View.Scope, at.entered(ctx, field.NarrowedBy))
		offered = withStoredLabel{offered, id, value.Format(title)}
		if field.MayBeHidden {
			offered = ui.OrHidden(offered, id)
		}
		return ui.ReferenceField(label, name, id, offered, attributes...).Render(ctx, w)
	})
}

// Tags chooses any number of rows for one of the Tags of the table.
func (f Form) Tags(label, name string, ids []string, stored []views.Choice, attributes ...templ.Attributes) templ.Component {
	if _, err := f.View.core.fields.find(f.View.core, "Form.Tags", name, table.TagsField); err != nil || f.isCheck {
		return failure(err)
	}
	return ui.TagsField(label, name, ids, stored, f.View.core.choices[name](f.View.Scope, ""), attributes...)
}

// File takes the file for the field with a name in JSON.
func (f Form) File(label, name string, stored actors.File, attributes ...templ.Attributes) templ.Component {
	if _, err := f.View.core.fields.find(f.View.core, "Form.File", name, table.FileField); err != nil {
		return failure(err)
	}
	return ui.FileField(label, name, stored, f.View.file(f.row.ID, name), f.View.core.table.fileLimit(name), attributes...)
}

// input is a field of the row or of one of its lines. The comments show lines.2.part_id.
type input struct {
	slice  string // "lines.", or ""
	prefix string // "lines.2.", or ""
	name   string // "part_id"
	fields fields
	stored reflect.Value // the struct; it is not valid for a line that the user has added
}

func (f Form) locate(name string) input {
	at := input{name: name, fields: f.View.core.fields, stored: reflect.ValueOf(f.row.value).Elem()}
	slice, rest, _ := strings.Cut(name, ".")
	number, cell, isOfLine := strings.Cut(rest, ".")
	lines := at.fields.named(slice)
	if !isOfLine || lines.Kind != table.LinesField {
		return at
	}
	at = input{slice: slice + ".", prefix: slice + "." + number + ".", name: cell, fields: lines.Lines}
	if i, err := strconv.Atoi(number); err == nil && i >= 0 && i < f.row.field(lines).Len() {
		at.stored = f.row.field(lines).Index(i)
	}
	return at
}

// entered returns the id that the form has now for another reference of the same row or line. It returns "" for the name "".
func (at input) entered(ctx context.Context, name string) string {
	if name == "" {
		return ""
	}
	stored := reflect.ValueOf("")
	if at.stored.IsValid() {
		stored = at.stored.FieldByIndex(at.fields.named(name).Index)
	}
	if id, isString := stored.Interface().(string); isString && at.prefix == "" {
		id, _ = views.Entered(ctx, name, id) // a colleague's newer value counts unless the user has changed the field
		return id
	}
	if sent := views.WasAll(ctx, at.prefix+name); len(sent) > 0 {
		return sent[0]
	}
	return stored.String()
}

// withStoredLabel names the stored row even if it is no longer among the choices, such as a member who has left. Unlike
// ui.WithStored, it does not offer that row, which may not fit the reference that narrows this one.
type withStoredLabel struct {
	views.FirstChoices
	id, label string
}

func (c withStoredLabel) Label(ctx context.Context, id string) (string, error) {
	label, err := c.FirstChoices.Label(ctx, id)
	if label == "" && id == c.id {
		return c.label, err
	}
	return label, err
}
