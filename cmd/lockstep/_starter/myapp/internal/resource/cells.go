package resource

import (
	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/ui"
	"example.com/myapp/internal/value"
)

// Cells has the columns of ui.Cells. Those that need an address take fewer arguments here, because the resource knows it.
type Cells struct {
	ui.Cells
	View View

	row      anyRow
	fields   fields
	isOfLine bool
}

func (v View) cells(kind ui.Cells, row anyRow) templ.Component {
	return v.core.pages.cells(Cells{Cells: kind, View: v, row: row, fields: v.core.fields}, row.value)
}

// Title is the first column. It has the checkbox of the row, and the link that opens it.
func (c Cells) Title(label, sort string) templ.Component {
	return c.Cells.Title(label, sort, c.row.ID, c.row.Title, c.View.Open(c.row.ID))
}

// Reference shows the row with an id and a title. The name is that of the reference in JSON without _id. A reference of Under leads to the
// page of that row, and on that page the list leaves it out.
func (c Cells) Reference(label, name, id string, title any) templ.Component {
	field, err := c.fields.find(c.View.core, "Cells.Reference", name+"_id", table.ReferenceField)
	if err != nil {
		return failure(err)
	}
	text, sort, href := value.Reference(id, title), "", ""
	if field.MayBeHidden {
		text = value.Format(title) // a blank one is shown as hidden
	}
	if c.isOfLine {
		return c.Cells.Reference(label, sort, id, text, href)
	}
	if c.fields.named(name).IsSorted {
		sort = name
	}
	if parent, ok := c.View.core.parentWith(field.Name); ok {
		href = string(c.View.Path(parent.list + "/" + id))
	}
	return onlyIf(c.IsFacts || c.View.Parent.Field != field.Name, c.Cells.Reference(label, sort, id, text, href))
}

// File shows the file in the field with a name in JSON.
func (c Cells) File(label, name string, file actors.File) templ.Component {
	if _, err := c.fields.find(c.View.core, "Cells.File", name, table.FileField); err != nil {
		return failure(err)
	}
	return c.Cells.File(label, file, c.View.file(c.row.ID, name))
}

// Fact is a long text, which the list leaves out.
func (c Cells) Fact(label, text string) templ.Component {
	return onlyIf(c.IsFacts, ui.Fact(label, text))
}
