package editform

import (
	"cmp"
	"context"
	"encoding/json"
	"iter"
	"maps"
	"net/url"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// Options describe a request of an edit form.
type Options struct {
	form.Options
	Address   *url.URL // as it has arrived
	BasePath  string   // at which browsers reach the library; a proxy can have stripped its beginning from Address
	IsPartial bool     // the end of the request has not been read, so a missing value means nothing
}

// Request is a decoded request of an edit form.
type Request struct {
	Edit   edit.Edit
	Result form.Result // without the problems of untouched fields

	IsFromOwnPage bool // the only action of its form is empty, so the form's page has the address of the request
	HasMoved      bool // a relative action of its form has led to another address than the one for which it was rendered

	form      Form
	options   Options
	values    group[string]
	shown     form.Shown
	fields    map[string]*sentField
	rowTokens map[string]rowToken
	listed    map[string]*seen         // the fields of rows that the token of their list describes, by name in the form
	untouched map[string]bool          // by name in the form
	conflicts map[string]edit.Conflict // what Apply has found, by field
	items     map[string]seenRow       // that the rows of lists with IDs stand for, by name in the form
	yielded   map[string]bool          // the rows and cells that UseSaved has given up, by name in the form
	rejected  *actors.Rejected         // of the submit, or nil
	entries   map[string]entry         // of the slices that it has sent, by name in the form
	refused   int                      // the fields and lists so far whose values no token allows

	arrival arrival
	ids     []string // of the record, for which a token can be valid
	actors  []string // the ids of those to which the valid tokens are bound
}

// sentField is a field of the record for which a request has a token or a value.
type sentField struct {
	*edit.Field
	text  string // of the token
	token token  // has only Untouched unless the state is sealed
	state fieldState
	saved *seen // the field as it is submitted, if the user has changed it

	hasCurrentKey bool // its token is sealed with the first of Form.Keys

	// Of a list with IDs:
	isAmended bool          // token has more than text says
	mayRepeat bool          // see MayRepeat
	yields    []yieldedPart // of UseSaved
}

type fieldState int

const (
	sealed   fieldState = iota
	reset               // the user wants the stored value, or has not touched a field whose token is not valid
	unsealed            // the user has changed it, and its token is missing or not valid
)

var (
	textNotEditable  = texts.New("“{label}” cannot be changed in this form.")
	textLockedChoice = texts.New("“{label}” has a choice that is not available.")
	textOutOfDate    = texts.New("This form was out of date. Please check “{label}” and send it again.")
)

// Decode compares the values of a form with its tokens. Its errors are those of form.Schema.Decode.
func (f Form) Decode(values url.Values, o Options) (*Request, error) {
	q := &Request{
		Edit: edit.New(), form: f, options: o, values: group[string]{}, fields: map[string]*sentField{}, rowTokens: map[string]rowToken{},
		listed: map[string]*seen{}, untouched: map[string]bool{}, entries: map[string]entry{}, items: map[string]seenRow{},
		yielded: map[string]bool{},
	}
	values = maps.Clone(values)
	q.shown = form.ParseShown(values.Get(form.FieldShown))
	q.addSilentRows(values)
	q.readValues(values)
	q.readTokens(values)

	record := reflect.New(f.Record)
	var err error
	if q.Result, err = form.Of(f.Record).Decode(values, q.options.Options, record.Interface()); err != nil {
		return nil, err
	}
	undecoded := q.Result.Problems
	q.Result.Problems = nil
	for _, field := range edit.FieldsOf(f.Record).Among(maps.Keys(q.fields)) {
		q.addField(q.fields[field.Name], field.Get(record))
	}
	q.Result.Problems = append(q.Result.Problems, slices.DeleteFunc(undecoded, func(p form.Problem) bool {
		return q.untouched[p.Field] || q.IsReset(p.Field) && q.isField(p.Field)
	})...)
	return q, nil
}

func (q *Request) isField(name string) bool { return form.Of(q.form.Record).Label(name) != "" }

// addSilentRows adds the rows for which a browser sends nothing, such as one of unchecked boxes. Otherwise they would count as removed.
func (q *Request) addSilentRows(values url.Values) {
	for list, shown := range q.shown.Lists {
		if !q.isField(list) {
			continue
		}
		for index, row := range shown.ParseRows() {
			if name := rowName(list, index); row.Silent && !values.Has(name) {
				values.Set(name, "")
			}
		}
	}
}

func (q *Request) readValues(values url.Values) {
	for name, texts := range values {
		if len(texts) == 0 {
			continue
		}
		if n := q.values.at(q.form.Record, name); n != nil {
			n.values = texts
		}
	}
	for name, files := range q.options.Files {
		if len(files) == 0 {
			continue
		}
		if n := q.values.at(q.form.Record, name); n != nil {
			n.values = []string{"a file"} // an untouched input sends ""
		}
	}
}

func (q *Request) readTokens(values url.Values) {
	fields := edit.FieldsOf(q.form.Record)
	q.ids = []string{""}
	if id := fields.ID(); id != nil {
		q.ids = append(q.ids, comparableText(values.Get(id.Name)))
	}
	q.arrival = q.form.arrivalAt(q.options.Address, q.options.BasePath, q.ids...)
	for _, text := range values[FieldRow] {
		var row rowToken
		if q.form.open(FieldRow, "", text, &row) && q.accepts(row.destination) {
			q.rowTokens[row.Name] = row
		}
	}
	for _, f := range fields.Among(maps.Keys(q.values), namesOfTokens(values)) {
		sent := &sentField{Field: f, text: values.Get(FieldBase + f.Name)}
		choice, chosen := values.Get(FieldChoice+f.Name), values.Get(FieldMine+f.Name)
		yieldsParts := choice == UseSaved && q.form.hasDisputes(f.Name, chosen)
		if choice == KeepMine || yieldsParts {
			sent.text = cmp.Or(chosen, sent.text)
		}
		n := q.values[f.Name]
		if f.IsClosed || n == nil && sent.text == "" {
			continue
		}
		t, isAuthentic := q.form.read(f.Name, sent.text)
		sent.hasCurrentKey = isAuthentic && q.form.hasCurrentKey(f.Name, sent.text)
		switch isValid := isAuthentic && q.accepts(t.destination); {
		case choice == UseSaved && (!yieldsParts || !isValid):
			sent.state = reset
		case isValid:
			sent.token = t
		case t.Untouched.has(n.hash(asSent)), n == nil && (q.options.IsPartial || isAuthentic && !t.CanVanish):
			sent.state = reset
		default:
			sent.state, sent.token.Untouched = unsealed, t.Untouched
		}
		q.fields[f.Name] = sent
		if sent.token.IDs != nil && f.Row != nil {
			q.readShows(sent, values.Get(FieldShows+f.Name))
			if yieldsParts {
				q.giveUp(sent, values)
			}
		}
	}
}

// namesOfTokens returns the names of the fields for which a form has sent a token.
func namesOfTokens(values url.Values) iter.Seq[string] {
	return func(yield func(string) bool) {
		for name := range values {
			for _, prefix := range []string{FieldBase, FieldMine} {
				if field, ok := strings.CutPrefix(name, prefix); ok && !yield(field) {
					return
				}
			}
		}
	}
}

// addField adds a field of the record to the edit, or refuses it. Policies read the edit of a refused request too, so it gets only the
// values that a token allows, and the id.
func (q *Request) addField(sent *sentField, value reflect.Value) {
	n, refused := q.values[sent.Name], q.refused
	var c *change
	switch {
	case sent.state == unsealed && sent.text == "":
		sent.text = placeholder
		q.refuse(sent.Name, "invalid", textNotEditable)
	case sent.state == unsealed:
		q.refuse(sent.Name, actors.CodeConflict, textOutOfDate)
	case sent.state == sealed:
		c = q.compare(sent.Name, sent.Field, &sent.token.seen, n, value)
	}
	switch isAllowed := sent.state == sealed && q.refused == refused; {
	case isAllowed && c != nil:
		sent.saved = c.saved
		q.Edit.Values[sent.Name], q.Edit.Changes[sent.Name] = c.value, edit.Change{Base: sent.token.Base, List: c.list, Set: sent.token.Set}
	case n != nil && (isAllowed || sent.Field == edit.FieldsOf(q.form.Record).ID()):
		q.Edit.Values[sent.Name] = value
	}
}

func (q *Request) refuse(name, code, text string) {
	q.refused++
	q.Result.Problems = append(q.Result.Problems, form.Problem{Field: name, Label: form.Of(q.form.Record).Label(name), Code: code, Text: text})
}

// change is what the user has done to a field of the record or of a row.
type change struct {
	value reflect.Value
	list  *edit.List // nil unless the field is a list of rows
	saved *seen      // the field as it is submitted
}

// compare returns the change of a field, or nil if there is none or it is refused.
func (q *Request) compare(name string, f *edit.Field, was *seen, n *node[string], value reflect.Value) *change {
	if n == nil && (!was.CanVanish || q.options.IsPartial) {
		return nil
	}
	if f.IsMany && f.Row == nil {
		q.entries[name] = entry{f, elementSums(f, withUnoffered(f, value, was))}
	}
	var c *change
	switch {
	case f.Row != nil:
		c = q.compareList(name, f, was, n, value)
	case was.Untouched.has(n.hash(asSent)), was.IsSecret && (n == nil || strings.Join(n.values, "") == ""):
		if q.untouched[name] = true; was.IsEcho && value.CanSet() { // the visitor has chosen this value
			value.SetZero()
		}
	default:
		c = &change{value: withUnoffered(f, value, was), saved: new(*was)}
		if was.Base != nil {
			c.saved.Base = new(was.Base.BaseOf(f, c.value))
		}
		if was.Set != nil {
			c.saved.Set = edit.SetOf(f, c.value)
		}
	}
	switch {
	case c == nil:
	case was.IsFixed:
		q.refuse(name, "invalid", textNotEditable)
		return nil
	case q.switchesOnLocked(name, f, was, value):
		q.refuse(name, "invalid", textLockedChoice)
		return nil
	case !was.IsSecret: // that is empty again
		c.saved.Untouched = n.hash(asSent)
	}
	return c
}

// IsReset reports whether a name in the form belongs to a field, a row or a cell that shows what is stored if the form is rendered again.
// The receiver may be nil.
func (q *Request) IsReset(name string) bool {
	if q == nil {
		return false
	}
	sent := q.fields[q.form.FieldOf(name)]
	return sent != nil && (sent.state == reset || q.isYielded(sent.Name, name))
}

// Describes reports whether the tokens of a request describe a list, so that its form has shown that, even if without rows. The receiver
// may be nil.
func (q *Request) Describes(list string) bool {
	return q != nil && (q.listed[list] != nil || q.fields[list] != nil && q.fields[list].state == sealed)
}

// SentName is [edit.Edit.SentName]. The receiver may be nil.
func (q *Request) SentName(name string) string {
	if q == nil {
		return name
	}
	return q.Edit.SentName(name)
}

// HasOtherKeys reports whether a name in the form belongs to a field whose token was not sealed with the current key. The receiver may be nil.
func (q *Request) HasOtherKeys(name string) bool {
	if q == nil {
		return false
	}
	sent := q.fields[q.form.FieldOf(name)]
	return sent != nil && !sent.hasCurrentKey
}

// Bases returns a token for each field that the user has changed. Its base is the value in the record of [edit.Edit.Applied], or else the
// submitted one. applied is the edit after the fill functions. The receiver may be nil.
func (q *Request) Bases(applied edit.Edit) map[string]string {
	if q == nil {
		return nil
	}
	bases, record := map[string]string{}, applied.Applied()
	for name, sent := range q.fields {
		value, isApplied := applied.Values[name]
		if sent.saved == nil || !isApplied {
			continue
		}
		saved := *sent.saved
		switch {
		case saved.Base == nil: // a password or a file is empty again
			bases[name] = sent.text
			continue
		case record.IsValid() && sent.describes(value, sent.Get(record)):
			saved.Base = new(saved.Base.BaseOf(sent.Field, sent.Get(record)))
		case sent.Row == nil:
			saved.Base = new(saved.Base.BaseOf(sent.Field, value))
		}
		bases[name] = q.form.write(name, token{sent.token.destination, saved})
	}
	return bases
}

// describes reports whether the token for a submitted value can have a stored one as its base. It also names the rows of a list and the
// elements of a slice. If those were others, the next edit would change the wrong items, or remove elements.
func (sent *sentField) describes(submitted, stored reflect.Value) bool {
	switch {
	case sent.Row != nil:
		return sent.saved.hasRowsOf(sent.Field, stored)
	case sent.IsMany:
		return maps.Equal(elementSums(sent.Field, submitted), elementSums(sent.Field, stored))
	}
	return true
}

// NoteConflicts records the conflicts of a rejection for the rendering of the form. It returns a token for each, with what Apply has
// found. The receiver may be nil.
func (q *Request) NoteConflicts(rejected *actors.Rejected) map[string]string {
	var details []edit.Conflict
	if q == nil {
		return nil
	}
	if q.rejected = rejected; json.Unmarshal(rejected.Details, &details) != nil {
		return nil
	}
	tokens := map[string]string{}
	q.conflicts = map[string]edit.Conflict{}
	for i, problem := range rejected.Problems() {
		sent, conflict := q.fields[problem.Field], details[i]
		if problem.Code != actors.CodeConflict || sent == nil || sent.saved == nil {
			continue
		}
		if conflict.Disputes = q.fitting(sent, conflict.Disputes); len(conflict.Disputes) > 0 {
			tokens[problem.Field] = q.form.write(problem.Field, q.tokenToOverrule(sent, conflict.Disputes))
		} else if conflict.Found != nil {
			t := sent.token
			t.Base, t.IDs = conflict.Found, nil
			tokens[problem.Field] = q.form.write(problem.Field, t)
		}
		q.conflicts[problem.Field] = conflict
	}
	return tokens
}

// IsChanged reports whether a name of a problem is that of a changed field, of a part of one, or of a struct with one. Of rows with
// ids, only the added ones and the changed cells count.
func (f Form) IsChanged(e edit.Edit, name string) bool {
	field := cmp.Or(f.FieldOf(name), name)
	return e.Changed(field) && !e.Changes[field].List.KeepsCell(strings.TrimPrefix(name, field+"."))
}

type contextKey struct{}

// WithPost returns a context in which package views finds the request that it renders a form for.
func WithPost(ctx context.Context, p Post) context.Context {
	return context.WithValue(ctx, contextKey{}, p)
}

// PostOf returns the request in a context, or the zero Post.
func PostOf(ctx context.Context) Post {
	p, _ := ctx.Value(contextKey{}).(Post)
	return p
}
