// Package office is an application with three records, each of which has forms of every kind. It logs each commit.
package office

import (
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// Kind is a kind of form.
type Kind string

const (
	Order   Kind = "order"   // a plain form that is rendered empty, and creates a row
	Details Kind = "details" // an edit form
	Memo    Kind = "memo"    // saves itself
	Chat    Kind = "chat"    // like Order, with only a text
	Comment Kind = "comment" // like Chat, in the dialog of a row of the list
	Publish Kind = "publish" // only a button, which leads to another page
	Delete  Kind = "delete"  // only a button, in a row of the list
)

// Kinds are all kinds of forms.
var Kinds = []Kind{Order, Details, Memo, Chat, Comment, Publish, Delete}

// Creates reports whether the form is rendered empty, and each of its submits creates a row.
func (k Kind) Creates() bool { return k == Order || k == Chat || k == Comment }

// Naming says how a form names its record.
type Naming string

const (
	ByAction Naming = "action"
	ByID     Naming = "id"     // a hidden input
	ByClient Naming = "client" // a hidden input whose name means nothing to the library
)

// Layout has the choices that a developer makes.
type Layout struct {
	Namings     map[Kind]Naming
	MemoIsEdit  bool
	HasVersion  bool // the order and a plain memo have the memo's version in a hidden input
	IsLive      bool // the forms of a record's page are in a component; those of the list always are
	Merges      bool // the body has data-ls-merge
	OrderLeaves bool // an accepted order leads to another page
	HasModal    bool // the order and the details are in a dialog with an address, which OrderLeaves then closes
}

// IsEdit reports whether the input of a form is an actors.Edit.
func (l Layout) IsEdit(k Kind) bool { return k == Details || k == Memo && l.MemoIsEdit }

// Entries is the input of each form.
type Entries struct {
	ID      string `json:"id"`
	Client  string `json:"client"`
	Version int    `json:"version"`
	Text    string `json:"text"`
	Choice  string `json:"choice"` // a combobox
	Color   string `json:"color"`  // the hidden input of a widget
	Lines   []Line `json:"lines"`
	Record  string `json:"record" form:"server"`
	User    string `json:"user" form:"server"`
}

// Line is a row of a form. Its ID is 0 until it is stored.
type Line struct {
	ID   int    `json:"id"`
	Text string `json:"text"`
}

// Record has what its forms have stored.
type Record struct {
	ID      string
	Details Entries
	Memo    Entries
}

// Stored returns what a form of the kind Details or Memo shows and changes.
func (r *Record) Stored(k Kind) *Entries {
	if k == Memo {
		return &r.Memo
	}
	return &r.Details
}

// Commit is what one form has stored. Before is zero unless it has changed a record.
type Commit struct {
	User          string
	Kind          Kind
	Record        string
	Before, After Entries
}

// Office is the state of the only actor.
type Office struct {
	Layout  Layout
	Records []Record
	Lines   int // the highest ID of a line
	Log     []Commit
}

var (
	Offices = actors.Define("office", func() Office { return Office{} })
	Main    = Offices.Ref("main")
	// Replace sets the whole state, for the start of a test and for the work of a colleague.
	Replace = actors.Command(Offices, "replace", func(o *Office, _ *actors.Turn[Office], in Office) error {
		*o = in
		return nil
	})

	plainMessages = map[Kind]*actors.CommandType[Office, Entries]{
		Order: definePlain(Order), Memo: definePlain(Memo), Chat: definePlain(Chat),
		Comment: definePlain(Comment), Publish: definePlain(Publish), Delete: definePlain(Delete),
	}
	editMessages = map[Kind]*actors.CommandType[Office, actors.Edit[Entries]]{Details: defineEdit(Details), Memo: defineEdit(Memo)}

	errGone = actors.Reject("gone", "This record was deleted.")
)

func definePlain(k Kind) *actors.CommandType[Office, Entries] {
	return actors.Command(Offices, string(k), func(o *Office, _ *actors.Turn[Office], in Entries) error {
		if o.Find(in.Record) == nil {
			return errGone
		}
		o.Commit(in.User, k, in.Record, in)
		return nil
	})
}

func defineEdit(k Kind) *actors.CommandType[Office, actors.Edit[Entries]] {
	return actors.Command(Offices, "edit_"+string(k), func(o *Office, _ *actors.Turn[Office], edit actors.Edit[Entries]) error {
		record := o.Find(edit.Value().Record)
		if record == nil {
			return errGone
		}
		entries := *record.Stored(k)
		entries.Lines = slices.Clone(entries.Lines)
		if err := edit.Apply(&entries); err != nil {
			return err
		}
		o.Commit(entries.User, k, record.ID, entries)
		return nil
	})
}

// Find returns a record, or nil.
func (o *Office) Find(id string) *Record {
	if i := slices.IndexFunc(o.Records, func(r Record) bool { return r.ID == id }); i >= 0 {
		return &o.Records[i]
	}
	return nil
}

// Commit does what a form asks for, and logs it. The record must exist.
func (o *Office) Commit(user string, k Kind, record string, in Entries) {
	commit := Commit{User: user, Kind: k, Record: record, After: in}
	switch k {
	case Delete:
		o.Records = slices.DeleteFunc(o.Records, func(r Record) bool { return r.ID == record })
	case Details, Memo:
		stored := o.Find(record).Stored(k)
		in.ID, in.Version, in.Lines = record, stored.Version+1, o.number(in.Lines)
		commit.Before, commit.After = *stored, in
		*stored = in
	}
	o.Log = append(o.Log, commit)
}

// number returns the lines with an ID for each new one.
func (o *Office) number(lines []Line) []Line {
	lines = slices.Clone(lines)
	for i := range lines {
		if lines[i].ID == 0 {
			o.Lines++
			lines[i].ID = o.Lines
		}
	}
	return lines
}
