package office

import (
	"context"
	"net/url"
	"slices"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// Links returns the addresses in each page's menu. /first shows the first record, so an update can bring another one.
func (l Layout) Links() []string {
	if l.HasModal {
		return []string{"/record?id=1", "/record?id=1&edit=1", "/edit?id=1", "/record?id=2", "/record?id=2&edit=1", "/about"}
	}
	return []string{"/record?id=1", "/record?id=1&sort=1", "/record?id=2", "/record?id=3", "/first", "/first?sort=1", "/list", "/list?sort=1", "/about"}
}

// behind returns the address of the page behind a dialog.
func behind(address *url.URL) string { return recordAddress(address.Query().Get("id")) }

func recordAddress(id string) string { return "/record?id=" + id }

// listItem is a row of the list of records.
type listItem struct {
	ID     string
	Layout Layout
}

var (
	allRecords = actors.Observable(Offices, "records", func(o Office) Office { return Office{Layout: o.Layout, Records: o.Records} })
	ascending  = actors.Observable(Offices, "ascending", Office.items)
	descending = actors.Observable(Offices, "descending", func(o Office) []listItem {
		items := o.items()
		slices.Reverse(items)
		return items
	})

	liveRecord     = views.Keyed1("record", allRecords, recordForms)
	liveModal      = views.Keyed1("modal", allRecords, modalForms)
	ascendingList  = views.List("ascending_list", ascending, listItem.key, listFrame, listRow)
	descendingList = views.List("descending_list", descending, listItem.key, listFrame, listRow)
)

func (i listItem) key() string { return i.ID }

func (o Office) items() []listItem {
	var items []listItem
	for _, r := range o.Records {
		items = append(items, listItem{r.ID, o.Layout})
	}
	return items
}

// shown returns the record with an id, or for "first" the first one. It returns nil if there is none.
func (o Office) shown(id string) *Record {
	if id == "first" && len(o.Records) > 0 {
		return &o.Records[0]
	}
	return o.Find(id)
}

// formElement returns the form of a kind, without its content.
func (l Layout) formElement(k Kind, record string) templ.Component {
	action := "/forms/" + string(k)
	if l.Namings[k] == ByAction {
		action += "/" + record
	}
	var options []views.FormOption
	switch k {
	case Memo:
		options = append(options, views.FormAutosaves())
	case Details:
		if l.HasModal {
			options = append(options, views.FormWarnsUnsaved())
		}
	case Comment:
		options = append(options, views.FormClosesDialog())
	}
	if l.IsEdit(k) {
		return views.Form(editMessages[k], action, options...)
	}
	return views.Form(plainMessages[k], action, options...)
}

// anyChoice finds a record for each text, which is also its id and its label.
type anyChoice struct{}

func (anyChoice) Search(_ context.Context, text string, _ int) ([]views.Choice, error) {
	return []views.Choice{{ID: text, Label: text}}, nil
}

func (anyChoice) Label(_ context.Context, id string) (string, error) { return id, nil }
