package editform

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// Again is what a form has if it is rendered with the entries of a request.
type Again struct {
	Hidden    []Hidden
	Conflicts []Conflict
	Fresh     map[string]bool // the fields that show the value of the template, and not the entry
	Overtaken map[string]bool // the fields whose entry is about an earlier stored value, so that further boxes must not show the new one
}

// Conflict is a field at which the user has to choose between their value and the stored one.
type Conflict struct {
	Field  string
	Stored string // as text, if the field is in conflict as a whole
	Parts  []Part // otherwise
	Token  string // for FieldMine, or "" if there is nothing to choose, see hasUnseenReason
}

// placeholder is the token of a field that was changed without one. It is not authentic, so the user has to resolve a conflict.
const placeholder = "-.-"

// NeedsStored reports whether Again needs a rendering without the request. Its rows replace the stored ones, and a template can show its
// entries with views.Was.
func (r *Rendering) NeedsStored(q *Request) bool {
	for name, now := range r.fields {
		if q.isDisputed(name) || q.fields[name] == nil && len(now.Rows) > 0 || len(r.disputesOf(q, name)) > 0 || r.hasUnseenReason(q, name) {
			return true
		}
	}
	return false
}

// isDisputed reports whether the user has changed a field that is in conflict, or that has no valid token.
func (q *Request) isDisputed(name string) bool {
	_, isConflict := q.conflicts[name]
	return isConflict || q.fields[name] != nil && q.fields[name].state == unsealed
}

// Again returns the tokens and the conflicts of a form that answers a request. A field keeps its entry together with its token. The
// rendering stored is the one without the request, see NeedsStored. The function translate gets texts of the library.
func (r *Rendering) Again(q *Request, stored *Rendering, translate func(string) string) Again {
	again := Again{Fresh: map[string]bool{}, Overtaken: map[string]bool{}}
	for _, f := range r.controls.fields(r.form.Record) {
		now, sent := r.fields[f.Name], q.fields[f.Name]
		if now == nil {
			continue
		}
		now.copySkipped(stored.fields[f.Name])
		pristine := stored
		if s := stored.fields[f.Name]; f.Row == nil && (s == nil || s.IsFixed != now.IsFixed) { // an entry has added or enabled the field
			pristine = r
		} else if f.Row == nil && q.isDisputed(f.Name) {
			now.Base, now.Set, now.Untouched = s.Base, s.Set, s.Untouched
		}
		if q.isDisputed(f.Name) && len(r.disputesOf(q, f.Name)) == 0 {
			now.allowEchoes(q.values[f.Name])
		}
		fresh := token{r.destination, *now}
		var text string
		switch {
		case sent == nil:
			text = r.form.write(f.Name, fresh)
		case sent.state == reset, f.Row == nil && (now.IsFixed || sent.token.IsFixed):
			text, again.Fresh[f.Name] = r.form.write(f.Name, fresh), true
		case sent.state == unsealed && (now.Base == nil || pristine.isKnownTo(q, f.Name)):
			text = r.form.write(f.Name, fresh)
		default:
			if sent = r.withYields(q, sent, &again); sent.mayRepeat {
				again.Hidden = append(again.Hidden, Hidden{FieldShows + f.Name, MayRepeat})
			}
			text = r.echo(q, sent, now)
			again.Overtaken[f.Name] = !q.options.IsPartial && !sent.token.hasBaseOf(now)
			if disputes := r.disputesOf(q, f.Name); len(disputes) > 0 {
				again.Conflicts = append(again.Conflicts, r.conflictOfParts(q, sent, disputes, stored, translate)...)
			} else if mine, isConflict := q.tokenToKeep(f.Name, fresh); isConflict {
				saved := tellFromEntry(pristine.textOf(f.Name, translate), f, pristine.controls[f.Name], r.controls[f.Name], q.values[f.Name], translate)
				again.Conflicts = append(again.Conflicts, Conflict{Field: f.Name, Stored: saved, Token: r.form.write(f.Name, mine)})
			} else if r.hasUnseenReason(q, f.Name) {
				again.Conflicts = append(again.Conflicts, Conflict{Field: f.Name, Stored: stored.textOf(f.Name, translate)})
			}
		}
		again.Hidden = append(again.Hidden, Hidden{FieldBase + f.Name, text})
	}
	for _, row := range r.rows {
		if row.IsAdded {
			row = r.asGone(row, q.items[row.Name].ID)
		}
		if row, isNeeded := q.withoutKnownCells(row); isNeeded && !again.Fresh[r.form.FieldOf(row.Name)] {
			again.Hidden = append(again.Hidden, Hidden{FieldRow, r.form.seal(FieldRow, "", row)})
		}
	}
	return again
}

// copySkipped marks the items of a list that a request has no row for, and that the template skips when it shows all. stored may be nil.
func (s *seen) copySkipped(stored *seen) {
	if stored == nil || len(stored.Rows) != len(s.Rows) {
		return
	}
	for i, row := range s.Rows {
		if row.Index == noRow {
			s.Rows[i].IsSkipped = stored.Rows[i].IsSkipped
		}
	}
}

// allowEchoes makes the sent values of the fixed fields in the stored rows of a list count as untouched. The form shows these older values,
// and the user could not correct them. sent may be nil.
func (s *seen) allowEchoes(sent *node[string]) {
	if sent == nil {
		return
	}
	for _, row := range s.Rows {
		for name, cell := range row.Cells {
			values := sent.rows[row.Index][name]
			cell.allowEchoes(values)
			if hash := values.hash(asSent); cell.IsFixed && !cell.Untouched.has(hash) {
				cell.Untouched, cell.IsEcho = cell.Untouched+hash, true
			}
		}
	}
}

// echo returns the token that a request has sent for a field. If the rendering is for the same address, it adds what the form offers only
// now: further buttons, other choices, or changes of a list.
func (r *Rendering) echo(q *Request, sent *sentField, now *seen) string {
	t := sent.token
	isSameForm := firstMark(t.Actions) == firstMark(r.destination.Actions) && (t.Actor == "" || t.Actor == r.destination.Actor)
	if sent.state != sealed || !isSameForm || !q.arrival.reaches(r.destination) {
		return sent.text
	}
	if t.takeLocks(q.withoutSwitchedOff(sent.Name, now)); t.Actions == r.destination.Actions && t.locksAlike(&sent.token.seen) {
		return sent.text
	}
	if t.Actions != r.destination.Actions {
		t.destination = r.destination
	}
	return r.form.write(sent.Name, t)
}

// isKnownTo reports whether a field shows what the sender of a request has been shown, or what they have entered.
func (r *Rendering) isKnownTo(q *Request, name string) bool {
	now := r.fields[name]
	if now != nil && now.ShowsFile { // any stored file is sent as nothing
		return !now.hasValue()
	}
	return now != nil && (now.Untouched == q.fields[name].token.Untouched || now.Untouched.has(q.values[name].hash(asSent)))
}

// tokenToKeep returns the token with which the user keeps their value, and reports whether a field is in conflict.
func (q *Request) tokenToKeep(name string, fresh token) (token, bool) {
	sent := q.fields[name]
	found := q.conflicts[name].Found
	if found != nil && sent.token.hasBaseOf(&fresh.seen) {
		fresh.Base = found // the template shows another value than the stored one, so no rendering has its base
	}
	return fresh, q.isDisputed(name)
}

// withoutKnownCells returns the token of a row with the fields that the token of its list lacks, and reports whether there are any. A field
// that an earlier token of the row has described stays as it was. A row with an id also needs the fixed fields that show another value now,
// and those that the template leaves out now, because an absent box would count as unchecked.
func (q *Request) withoutKnownCells(row rowToken) (rowToken, bool) {
	rendered := row.Cells
	row.Cells = maps.Clone(rendered)
	earlier := q.rowTokens[row.Name]
	for name, cell := range row.Cells {
		isSameRow := earlier.Sum == row.Sum || row.ID != 0 && earlier.ID == row.ID && earlier.IsAdded == row.IsAdded && !cell.IsFixed
		if known := q.listed[row.Name+"."+name]; !row.IsAdded && known != nil && known.locksAlike(cell) {
			if row.ID == 0 || !cell.IsFixed || known.Untouched == cell.Untouched {
				delete(row.Cells, name)
			}
		} else if was := earlier.Cells[name]; was != nil && was.locksAlike(cell) && isSameRow {
			row.Cells[name] = was
		} else {
			row.Cells[name] = q.withoutSwitchedOff(row.Name+"."+name, cell)
		}
	}
	for name := range q.items[row.Name].Cells {
		if rendered[name] == nil {
			row.Cells[name] = &seen{IsFixed: true}
		}
	}
	return row, len(row.Cells) > 0
}

var (
	textEmpty = texts.New("(empty)")
	textYes   = texts.New("Yes")
	textNo    = texts.New("No")
)

// textOf returns what a field shows, for a person to read.
func (r *Rendering) textOf(name string, translate func(string) string) string {
	f := edit.FieldsOf(r.form.Record).Named(name)
	if text := textOf(f, r.controls[name], false, translate); text != "" {
		return text
	}
	return translate(textEmpty)
}

func textOf(f *edit.Field, n *node[Control], isInRow bool, translate func(string) string) string {
	if n == nil {
		return ""
	}
	var parts []string
	for _, index := range n.indexes() {
		var cells []string
		for _, cell := range n.rows[index].fields(f.Row) {
			cells = append(cells, textOf(cell, n.rows[index][cell.Name], true, translate))
		}
		parts = append(parts, joinFilled(cells, ", "))
	}
	if f.Row != nil {
		return joinFilled(parts, "; ")
	}
	controls := slices.DeleteFunc(slices.Clone(n.values), func(c Control) bool { return c.Kind == "hidden" })
	if len(controls) == 0 && !isInRow {
		controls = n.values
	}
	for _, c := range controls {
		switch {
		case c.ShowsFile:
			parts = append(parts, c.File)
		case c.isSecret(), c.isButton():
		case c.Kind == "checkbox" && len(controls) == 1 && c.IsChecked:
			parts = append(parts, translate(textYes))
		case c.Kind == "checkbox" && len(controls) == 1:
			parts = append(parts, translate(textNo))
		case c.Kind == "select":
			for _, option := range c.selected(asWritten) {
				parts = append(parts, option.Label)
			}
		case !c.isBox() || c.IsChecked:
			parts = append(parts, cmp.Or(c.Label, c.Value))
		}
	}
	return joinFilled(parts, ", ")
}

func joinFilled(parts []string, separator string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return strings.TrimSpace(part) == "" }), separator)
}
