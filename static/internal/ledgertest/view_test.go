package ledgertest

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// view is the window after a step. testdata/probe/view.js makes it.
type view struct {
	User, Address string // as the page displays them
	Behind        string // the address of the page behind the open dialog, or ""
	Text          string // all that is visible outside of fields
	Forms         []form // also those in closed dialogs
	Controls      []control
	Storage       string // all values in sessionStorage

	Document  float64 // differs after a load
	IsAtStart bool    // of the history
	Forwards  int     // history entries that are known to follow
	Questions int     // to which the user has agreed in this round
	Timeouts  int     // of requests for a copy of the page, in this round
	Held      int     // late requests, answers and pushes
}

// place names a form as its heading does.
type place struct {
	Kind   office.Kind
	Record string
}

func (p place) String() string { return fmt.Sprintf("the %s form of record %s", p.Kind, p.Record) }

type form struct {
	place
	Fields    []field
	Conflicts []string // the names of fields
	Alerts    string   // their texts
	IsBusy    bool     // also while it saves itself
	HasFailed bool     // to save itself
}

// field is an input of a form, or a value of a commit.
type field struct {
	Name  string // "text", "choice", "color" or "lines"
	Value string
	Line  int // the ID of a stored line
}

// control is a link, button or field that the user can reach.
type control struct {
	place           // zero outside of forms
	Label    string // its text, the address of a link, or the name of a field
	Field    string // the name of the field that it is, or whose line it removes, or whose conflict it resolves
	Value    string // of that field or line, or the text of a result
	Selector string
	HasFocus bool
}

func (c control) isLink() bool { return strings.HasPrefix(c.Label, "/") }

// submits reports whether a step with clicks or Enter on the control submits its form.
func (c control) submits(by verb) bool {
	return c.Label == submitButton || c.Label == "text" && (by == holdsEnter || by == entersTwice)
}

func (v view) says(text string) bool { return strings.Contains(v.Text, text) }

func (v view) isSignIn() bool { return strings.HasPrefix(v.Address, "/sign-in") }

// next returns the address to which a sign-in page leads.
func (v view) next() string {
	address, _ := url.QueryUnescape(strings.TrimPrefix(v.Address, "/sign-in?next=")) // the server has escaped it
	return address
}

// isQuiet reports whether the page waits for no answer.
func (v view) isQuiet() bool {
	return v.Held == 0 && !slices.ContainsFunc(v.Forms, func(f form) bool { return f.IsBusy })
}

// form returns the form at a place. It is zero if the page has none.
func (v view) form(at place) form {
	if i := slices.IndexFunc(v.Forms, func(f form) bool { return f.place == at }); i >= 0 {
		return v.Forms[i]
	}
	return form{}
}

// controls returns the controls with a label in a form, or outside of forms.
func (v view) controls(at place, label string) []control {
	return slices.DeleteFunc(slices.Clone(v.Controls), func(c control) bool { return c.place != at || c.Label != label })
}

// focusedLink returns the address of the link that has the focus.
func (v view) focusedLink() (string, bool) {
	if i := slices.IndexFunc(v.Controls, func(c control) bool { return c.HasFocus && c.isLink() }); i >= 0 {
		return v.Controls[i].Label, true
	}
	return "", false
}

// find returns the first control with a label.
func (v view) find(label string) (control, bool) {
	if i := slices.IndexFunc(v.Controls, func(c control) bool { return c.Label == label }); i >= 0 {
		return v.Controls[i], true
	}
	return control{}, false
}

func fieldsOf(e office.Entries) []field {
	fields := []field{{Name: "text", Value: e.Text}, {Name: "choice", Value: e.Choice}, {Name: "color", Value: e.Color}}
	for _, line := range e.Lines {
		fields = append(fields, field{"lines", line.Text, line.ID})
	}
	return fields
}

// named returns the fields with a name.
func named(fields []field, name string) []field {
	return slices.DeleteFunc(slices.Clone(fields), func(f field) bool { return f.Name != name })
}

// textOf returns the values of fields as one text.
func textOf(fields []field) string {
	var text strings.Builder
	for _, f := range fields {
		text.WriteString(f.Value + " ")
	}
	return text.String()
}
