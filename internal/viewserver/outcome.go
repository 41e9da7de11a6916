package viewserver

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
)

// Hidden fields of a form, which are not part of its message.
const (
	FieldForm = "_ls_form"  // the form's id
	FieldKey  = "_ls_key"   // an idempotency key, in full pages only
	FieldKept = "_ls_kept." // has the handle of a KeptFile; the name of the file's field follows
)

// Outcome is the reason why a submitted form was refused, or the request to render it again. The form with its id shows it.
type Outcome struct {
	// Templates get these fields as a views.Outcome, which describes them.
	Form     string
	Code     string
	Text     string
	Field    string
	Details  json.RawMessage
	Values   map[string][]string
	Problems []actors.Problem
	Files    map[string][]KeptFile
	Rerender string
	Step     string

	// Key is the idempotency key that the form keeps because an earlier submit has used it. If it is "", the form gets a new one.
	Key string
	// Shown is the form's own record of the boxes, rows and times that it showed when it was sent, or "".
	Shown string
	// ShownBoxes adds to that record the boxes of components inside of the form, which updates change without it.
	ShownBoxes []string
	// UnreadAfter names the field of a refused file if the server has not read the rest of the request. Values then lacks the fields behind it.
	UnreadAfter string
	// Decoded has the input for views.Entered.
	Decoded form.Result

	// The render of the page sets these fields.
	WasRead bool     // by views.OutcomeOf
	Passed  []string // names of the fields and errors before the step that views.NextStep asks for
}

// KeptFile is an uploaded file that a form keeps when it is rendered again.
type KeptFile struct{ Name, Handle string }

// IsBeforeStep reports whether the rendered form has a field, or a place for its error, before the step that views.NextStep has asked for.
func (o *Outcome) IsBeforeStep(field string) bool { return BelongsTo(o.Passed, field) }

// BelongsTo reports whether one of the names is that of a field, or of a part of it.
func BelongsTo(names []string, field string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return name == field || strings.HasPrefix(name, field+".") })
}
