package form

import (
	"context"
	"slices"
)

// FieldID is the hidden input whose value names a form's record.
const FieldID = "id"

// NamesRecord reports whether a hidden id is that of a stored record. Before a record is stored, its id is the zero value of a string,
// a number or a UUID.
func NamesRecord(id string) bool {
	return id != "" && id != "0" && id != "00000000-0000-0000-0000-000000000000"
}

// Rendered is a form on the page of a refusal.
type Rendered struct {
	Form  string // its id
	Name  string // of its message with the actor type, or of its views.FormType
	Loop  string // is equal for the forms whose ids differ only by their position
	Given string // the hidden id that the template has given it, before a sent one has replaced that
}

// Page has the forms of one rendering of a refusal's page. Package views adds them.
type Page []Rendered

// Find returns the form with an id. It is zero if the page has none.
func (p Page) Find(id string) Rendered {
	if i := slices.IndexFunc(p, func(r Rendered) bool { return r.Form == id }); i >= 0 {
		return p[i]
	}
	return Rendered{}
}

// FindRecord returns the id of the form that is for a record now, in the loop of a form. Without one, it returns the id of that form.
func (p Page) FindRecord(near Rendered, record string) string {
	if i := slices.IndexFunc(p, func(r Rendered) bool { return r.Loop == near.Loop && r.Given == record }); i >= 0 {
		return p[i].Form
	}
	return near.Form
}

type pageKey struct{}

// WithPage returns a context in which package views adds each form that it renders to a Page.
func WithPage(ctx context.Context, page *Page) context.Context {
	return context.WithValue(ctx, pageKey{}, page)
}

// PageOf returns the Page of WithPage, or nil.
func PageOf(ctx context.Context) *Page {
	page, _ := ctx.Value(pageKey{}).(*Page)
	return page
}
