package site

import (
	"context"
	"io"
	"slices"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// Section shows the actor of a row on the page of that row.
type Section struct {
	table string
	show  func(id, path string) templ.Component
}

// SectionOf returns the section for the actors of table.NewActor. Its component gets the path of the row's page, for the addresses of forms.
func SectionOf[State any](t *actors.Type[State], component *views.Keyed[string]) Section {
	return Section{table.TableOf(t), func(id, path string) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return views.Object(t.Ref(id)).Render(templ.WithChildren(ctx, component.Each(t.Name(), path)), w)
		})
	}}
}

// Sections returns what all features show for the row with an id in a table. The page of that row is at a path.
func Sections(ctx context.Context, table, id, path string) []templ.Component {
	var all []templ.Component
	for _, f := range navigationOf(ctx).features {
		for _, section := range f.Sections {
			if section.table == table {
				all = append(all, section.show(id, path))
			}
		}
	}
	return all
}

// HasSections reports whether a feature has a section for the rows of a table.
func (a *App) HasSections(table string) bool {
	return slices.ContainsFunc(a.features, func(f Feature) bool {
		return slices.ContainsFunc(f.Sections, func(section Section) bool { return section.table == table })
	})
}
