package editform

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// The conflict of a list with IDs offers one token for both answers. It is the token that the user has sent, with the stored values as the
// bases of the disputed parts, and with a mark on each of these. KeepMine ignores the marks, and UseSaved gives up what they name
// (yield.go).

// Part is a sentence about a disputed part of a list, with the values for its placeholders.
type Part struct {
	Text               string // in English
	Name               string // of its cell or row in the form, or ""
	Label, Row, Stored string // for {label}, {row} and {value}
}

var disputeTexts = map[edit.DisputeKind]string{
	edit.ChangedCell: texts.New("Someone else has saved “{label}” in row {row}: {value}"),
	edit.RemovedRow:  texts.New("Someone else has removed row {row}, which you have changed."),
	edit.ChangedRow:  texts.New("Someone else has changed a row that you have removed: {value}"),
	edit.DoubledRow:  texts.New("Row {row} may be saved already, as: {value}"),
}

// disputesOf returns those that Apply has found in a list. Without such a refusal, it looks for them in the items of the template.
func (r *Rendering) disputesOf(q *Request, name string) []edit.Dispute {
	if conflict, isRefused := q.conflicts[name]; isRefused {
		return conflict.Disputes
	}
	disputes, isKnown := r.disputes[name]
	if change := q.Edit.Changes[name]; !isKnown && change.List != nil && !q.options.IsPartial {
		disputes = change.Disputes(q.fields[name].Field, r.content.Lists[name].Items, q.Edit.Values[name])
		r.disputes[name] = disputes
	}
	return disputes
}

// hasUnseenReason reports whether a submit may have been rejected for changes of a list that were merged into it, and that its form lacks.
func (r *Rendering) hasUnseenReason(q *Request, name string) bool {
	list := q.Edit.Changes[name].List
	if q.rejected == nil || list == nil || list.ByID == nil {
		return false
	}
	stored, known, problems := r.fields[name].Base.Sum, q.fields[name].token, q.rejected.Problems()
	isAboutList := func(p actors.Problem) bool { return p.Field == "" || q.SentName(p.Field) == name }
	return stored != known.IDs.Shows && stored != known.Base.Sum && (len(problems) == 0 || slices.ContainsFunc(problems, isAboutList))
}

// fitting returns the disputes of a rejection, or nil unless all are about the rows of this request. A handler can return any rejection.
func (q *Request) fitting(sent *sentField, disputes []edit.Dispute) []edit.Dispute {
	list := q.Edit.Changes[sent.Name].List
	if list == nil || list.ByID == nil {
		return nil
	}
	for _, d := range disputes {
		isSentRow := d.Row >= 0 && d.Row < len(list.Rows)
		hasItem := isSentRow && list.Rows[d.Row].Item != nil
		fits := map[edit.DisputeKind]bool{
			edit.ChangedCell: hasItem && edit.FieldsOf(sent.Row).Named(d.Cell) != nil,
			edit.RemovedRow:  hasItem,
			edit.ChangedRow:  d.Row >= 0 && d.Row < len(list.Removed),
			edit.DoubledRow:  isSentRow && !hasItem,
		}
		if !fits[d.Kind] {
			return nil
		}
	}
	return disputes
}

// tokenToOverrule returns the token that the conflict of a list offers. A disputed cell counts as untouched if it has the value that the first
// of some renderings has for it.
func (q *Request) tokenToOverrule(sent *sentField, disputes []edit.Dispute, renderings ...*seen) token {
	t, list, indexes := sent.token, q.Edit.Changes[sent.Name].List, q.values[sent.Name].indexes()
	t.dropMarks()
	t.IDs.HasDisputes, t.Untouched = true, ""
	sums := []edit.Sum{t.Base.Sum} // the client must see another stored value in it
	for _, d := range disputes {
		sums = append(sums, edit.Sum(d.Row), d.ID, d.Found)
		switch d.Kind {
		case edit.ChangedCell:
			row := &t.Rows[list.Rows[d.Row].Item.Position]
			cell := *cmp.Or(q.rowAsShown(rowName(sent.Name, indexes[d.Row]), *row).Cells[d.Cell], &seen{Base: &edit.Base{}})
			row.Sum += edit.CellSum(d.Cell, d.Found) - edit.CellSum(d.Cell, cell.Base.Sum)
			cell.Untouched = ""
			for _, rendering := range slices.Backward(renderings) {
				if stored := rendering.rowWith(d.ID).Cells[d.Cell]; stored != nil {
					cell.Untouched, cell.Unoffered = stored.Untouched, stored.Unoffered
				}
			}
			cell.Base, cell.IsOwn, cell.IsDisputed = &edit.Base{Sum: d.Found}, true, true
			row.Cells[d.Cell] = &cell
		case edit.RemovedRow:
			row := &t.Rows[list.Rows[d.Row].Item.Position]
			row.IsGone, row.IsDisputed = true, true
		case edit.ChangedRow:
			row := &t.Rows[list.Removed[d.Row].Position]
			row.Sum, row.IsDisputed = d.Found+row.Closed, true
		case edit.DoubledRow:
			t.IDs.Known, t.IDs.Doubled = append(t.IDs.Known, d.ID), append(t.IDs.Doubled, indexes[d.Row])
		}
	}
	t.Base = &edit.Base{Sum: edit.ListSum(sums)}
	return t
}

// dropMarks gives a list rows and IDs of its own, without the marks of an earlier conflict.
func (s *seen) dropMarks() {
	s.IDs, s.Rows = &idList{Name: s.IDs.Name, Shows: s.IDs.Shows, Known: slices.Clone(s.IDs.Known)}, slices.Clone(s.Rows)
	for i, row := range s.Rows {
		s.Rows[i].IsDisputed, s.Rows[i].Cells = false, map[string]*seen{}
		for name, cell := range row.Cells {
			unmarked := *cell
			unmarked.IsDisputed, s.Rows[i].Cells[name] = false, &unmarked
		}
	}
}

// rowWith returns the row with an id, or one without an index and cells. The receiver may be nil.
func (s *seen) rowWith(id edit.Sum) seenRow {
	if s != nil && id != 0 {
		if i := slices.IndexFunc(s.Rows, func(row seenRow) bool { return row.ID == id }); i >= 0 {
			return s.Rows[i]
		}
	}
	return seenRow{Index: noRow}
}

// conflictOfParts returns the conflict of a list, or none if the request has removed all disputed rows. stored is as in Again.
func (r *Rendering) conflictOfParts(q *Request, sent *sentField, disputes []edit.Dispute, stored *Rendering, translate func(string) string) []Conflict {
	indexes, rendered := q.values[sent.Name].indexes(), r.controls[sent.Name].indexes()
	// A choice must not cover a row that this request removes. The next one has another dispute about it.
	disputes = slices.DeleteFunc(slices.Clone(disputes), func(d edit.Dispute) bool {
		return d.Kind != edit.ChangedRow && !slices.Contains(rendered, indexes[d.Row])
	})
	var parts []Part
	for _, d := range disputes {
		part := Part{Text: disputeTexts[d.Kind]}
		if d.Kind != edit.ChangedRow {
			part.Name = strings.TrimSuffix(rowName(sent.Name, indexes[d.Row])+"."+d.Cell, ".")
			part.Row = strconv.Itoa(slices.Index(rendered, indexes[d.Row])+1) + r.titleOfRow(q, sent, indexes[d.Row])
		}
		if d.Kind == edit.ChangedCell {
			part.Label = translate(form.Of(r.form.Record).Label(rowName(sent.Name, 0) + "." + d.Cell))
		}
		part.Stored = cmp.Or(stored.textOfPart(sent.Field, d, translate), r.textOfPart(sent.Field, d, translate), translate(textEmpty))
		if at := stored.fields[sent.Name].rowWith(d.ID).Index; d.Kind == edit.ChangedCell && at != noRow {
			saved, offered := stored.controls[sent.Name].rows[at][d.Cell], r.controls[sent.Name].rows[indexes[d.Row]][d.Cell]
			entry := q.values[sent.Name].rows[indexes[d.Row]][d.Cell]
			part.Stored = tellFromEntry(part.Stored, edit.FieldsOf(sent.Row).Named(d.Cell), saved, offered, entry, translate)
		}
		parts = append(parts, part)
	}
	if len(parts) == 0 {
		return nil
	}
	mine := q.tokenToOverrule(sent, disputes, stored.fields[sent.Name], r.fields[sent.Name])
	return []Conflict{{Field: sent.Name, Parts: parts, Token: r.form.write(sent.Name, mine)}}
}

// titleOfRow returns the first words that the user has in a line of text or a select of a row, in parentheses after a space, or "".
func (r *Rendering) titleOfRow(q *Request, sent *sentField, index int) string {
	prefix := rowName(sent.Name, index) + "."
	for _, c := range r.content.Controls {
		cell, isInRow := strings.CutPrefix(c.Name, prefix)
		if !isInRow || cell == sent.token.IDs.Name || c.isSecret() || c.isButton() || c.isBox() || c.Kind == "hidden" || c.Kind == "textarea" {
			continue
		}
		if n := q.values[sent.Name].rows[index][cell]; n != nil && len(n.values) > 0 {
			c.Value = n.values[0]
		}
		if c.Kind == "select" {
			chosen := slices.IndexFunc(c.Options, func(o Option) bool { return o.Value == c.Value && o.Value != "" })
			if c.Value = ""; chosen >= 0 {
				c.Value = c.Options[chosen].Label
			}
		}
		if strings.ContainsFunc(c.Value, unicode.IsLetter) {
			return " (" + strings.TrimSpace(c.Value) + ")"
		}
	}
	return ""
}

// textOfPart returns what a rendering shows for the stored cell or row of a dispute, or "".
func (r *Rendering) textOfPart(list *edit.Field, d edit.Dispute, translate func(string) string) string {
	index := r.fields[list.Name].rowWith(d.ID).Index
	if index == noRow {
		return ""
	}
	row := r.controls[list.Name].rows[index]
	if d.Kind == edit.ChangedCell {
		return textOf(edit.FieldsOf(list.Row).Named(d.Cell), row[d.Cell], false, translate)
	}
	return textOf(list, &node[Control]{rows: map[int]group[Control]{index: row}}, false, translate)
}
