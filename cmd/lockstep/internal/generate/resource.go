package generate

import (
	"cmp"
	"slices"
)

// resource is a table with its list and forms. The templates get it as their data.
type resource struct {
	access
	goPackage
	One, Many  name
	Fields     []*field
	Lines      []*resource
	HasPage    bool
	HasHistory bool
	Existing   *existingTable // nil if the resource has a migration
	tables     schema         // of the application, with this table
	title      *field         // nil if the schema decides
	// isRecorded is true if the application has the resource. Rules for new names then do not apply, which may be later than it is.
	isRecorded bool

	// Only lines have these.
	parent *resource
	Slice  name // the field of the parent's struct
}

// Path returns the address of the list, without its team.
func (r *resource) Path() string { return "/" + r.Many.Dashed() }

// Alias returns the name of the table in its SELECT.
func (r *resource) Alias() string { return string(cmp.Or(r.Slice, r.Many)[:1]) }

// References returns the fields that hold the id of a row.
func (r *resource) References() []*field { return r.fieldsWhere((*field).IsReference) }

// Chosen returns the references and the tags.
func (r *resource) Chosen() []*field { return r.fieldsWhere((*field).HasChoices) }

// Columns returns the fields that the resource's table stores.
func (r *resource) Columns() []*field { return r.fieldsWhere((*field).hasOwnColumn) }

// Enums returns the fields that have a list of values.
func (r *resource) Enums() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Values != nil })
}

// Tabbed returns the filters that are tabs.
func (r *resource) Tabbed() []*field { return r.fieldsWhere((*field).HasTabs) }

// Validated returns the fields for which decoding accepts more than the column should hold.
func (r *resource) Validated() []*field {
	return r.fieldsWhere(func(f *field) bool { return len(f.Checks()) > 0 })
}

// Inputs returns the fields that the dialog has before its lines and files. Files come last, because the server does not read what
// follows one that is far too large.
func (r *resource) Inputs() []*field {
	return r.fieldsWhere(func(f *field) bool { return !f.IsFile() && !f.IsSum() })
}

// titleCandidates returns the fields that can name a row.
func (r *resource) titleCandidates() []*field { return slices.DeleteFunc(r.Inputs(), (*field).IsTags) }

// Controls returns the code for the Inputs. A title that joins two columns has none.
func (r *resource) Controls() []string {
	return slices.DeleteFunc(each(r.Inputs(), (*field).Input), func(code string) bool { return code == "" })
}

// Title returns the field whose cell opens a row.
func (r *resource) Title() *field {
	if r.Existing != nil {
		return r.Existing.title
	}
	if r.title != nil {
		return r.title
	}
	label := r.tables.label(string(r.Many))
	i := slices.IndexFunc(r.titleCandidates(), func(f *field) bool { return label != nil && string(f.Column()) == label[0].name })
	return r.titleCandidates()[max(i, 0)]
}

// Unlisted returns the fields that the page of a row shows, and that the list leaves out or, as its title, cuts short.
func (r *resource) Unlisted() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Cell() == "" && (f != r.Title() || f.kind.name == "text") })
}

// Listed returns the fields that the list shows after the title.
func (r *resource) Listed() []*field {
	return r.fieldsWhere(func(f *field) bool { return f != r.Title() && f.Cell() != "" })
}

// Sorted returns the fields by which the list can sort.
func (r *resource) Sorted() []*field { return r.fieldsWhere((*field).IsSorted) }

func (r *resource) fieldsWhere(keep func(*field) bool) []*field {
	return slices.DeleteFunc(slices.Clone(r.Fields), func(f *field) bool { return !keep(f) })
}
