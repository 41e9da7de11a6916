package editform

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/edit"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// The conflict of a list with IDs offers one token for both answers. It is the token that the user has sent, with the stored values as the
// bases of the disputed parts, and with a mark on each of these. KeepMine ignores the marks, and UseSaved gives up what they name.

// Part is a sentence about a disputed part of a list, with the values for its placeholders.
type Part struct {
	Text               string // in English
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
	if list := q.Edit.Changes[name].List; !isKnown && list != nil && !q.options.IsPartial {
		disputes = list.Disputes(q.fields[name].Field, r.content.Lists[name].Items, q.Edit.Values[name])
		r.disputes[name] = disputes
	}
	return disputes
}

// fitting returns the disputes of a rejection, or nil unless all are about the rows of this request. A handler can return any rejection.
func (q *Request) fitting(sent *sentField, disputes []edit.Dispute) []edit.Dispute {
	list := q.Edit.Changes[sent.Name].List
	if list == nil || list.ByID == nil || slices.ContainsFunc(disputes, func(d edit.Dispute) bool {
		if d.Kind == edit.ChangedRow {
			return d.Row < 0 || d.Row >= len(list.Removed)
		}
		return disputeTexts[d.Kind] == "" || d.Row < 0 || d.Row >= len(list.Rows) || (list.Rows[d.Row].Item == nil) != (d.Kind == edit.DoubledRow) ||
			d.Kind == edit.ChangedCell && edit.FieldsOf(sent.Row).Named(d.Cell) == nil
	}) {
		return nil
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
			row.Sum, row.IsDisputed = d.Found, true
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
			part.Row = strconv.Itoa(slices.Index(rendered, indexes[d.Row])+1) + r.titleOfRow(q, sent, indexes[d.Row])
		}
		if d.Kind == edit.ChangedCell {
			part.Label = translate(form.Of(r.form.Record).Label(rowName(sent.Name, 0) + "." + d.Cell))
		}
		part.Stored = cmp.Or(stored.textOfPart(sent.Field, d, translate), r.textOfPart(sent.Field, d, translate), translate(textEmpty))
		parts = append(parts, part)
	}
	if len(parts) == 0 {
		return nil
	}
	mine := q.tokenToOverrule(sent, disputes, stored.fields[sent.Name], r.fields[sent.Name])
	return []Conflict{{Field: sent.Name, Parts: parts, Token: r.form.write(sent.Name, mine)}}
}

// titleOfRow returns what the user has in the first line of text or select of a row, in parentheses after a space, or "".
func (r *Rendering) titleOfRow(q *Request, sent *sentField, index int) string {
	prefix := rowName(sent.Name, index) + "."
	for _, c := range r.content.Controls {
		cell, isInRow := strings.CutPrefix(c.Name, prefix)
		if !isInRow || c.isSecret() || c.isButton() || c.isBox() || c.Kind == "hidden" || c.Kind == "textarea" {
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
		if title := strings.TrimSpace(c.Value); title != "" {
			return " (" + title + ")"
		}
		break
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

// hasDisputes reports whether a text is the token that a conflict of parts offers.
func (f Form) hasDisputes(name, text string) bool {
	t, isAuthentic := f.read(name, text)
	return isAuthentic && t.IDs != nil && t.IDs.HasDisputes
}

// yield is a cell whose entry the user has given up, or a row that they had removed and that returns.
type yield struct {
	position int    // of the row in the token
	index    int    // of the row in the form
	cell     string // "" for a row
}

// yield gives up the disputed parts of a list. It removes rows from values.
func (q *Request) yield(sent *sentField, values url.Values) {
	marked, n := sent.token.seen, q.values[sent.Name]
	sent.token.dropMarks()
	sent.isAmended = true
	indexes, indexOf := n.indexes(), map[int]int{} // by the position in the token
	for i, position := range q.pairRows(sent.Name, sent.Field, &marked, n, indexes) {
		index := indexes[i]
		if position < 0 && slices.Contains(marked.IDs.Doubled, index) || position >= 0 && marked.Rows[position].IsGone && marked.Rows[position].IsDisputed {
			q.yielded[rowName(sent.Name, index)] = true
			delete(n.rows, index)
		} else if position >= 0 {
			indexOf[position] = index
		}
	}
	maps.DeleteFunc(values, func(name string, _ []string) bool { return q.isYielded(sent.Name, name) })
	q.options.Files = maps.Clone(q.options.Files)

	next := 0 // the index after that of the last row
	for position, row := range marked.Rows {
		index, isSent := indexOf[position]
		if isSent {
			next = index + 1
			for _, name := range slices.Sorted(maps.Keys(row.Cells)) {
				if row.Cells[name].IsDisputed {
					sent.yields, q.yielded[rowName(sent.Name, index)+"."+name] = append(sent.yields, yield{position, index, name}), true
				}
			}
		} else if row.IsDisputed && !row.IsGone {
			sent.token.Rows[position].IsSkipped = true // it stays, also if the form has no place for it
			for q.yielded[rowName(sent.Name, next)] {
				next++
			}
			if following, _ := slices.BinarySearch(indexes, next); following == len(indexes) || row.Index < indexes[following] {
				next = max(next, row.Index) // the rows before it can return later
			}
			if n == nil || n.rows[next] == nil {
				sent.yields, q.yielded[rowName(sent.Name, next)] = append(sent.yields, yield{position, next, ""}), true
			}
		}
	}
	for name := range q.options.Files {
		if q.isYielded(sent.Name, name) {
			delete(q.options.Files, name)
		}
	}
}

// isYielded reports whether a name is that of a row or a cell of a list that UseSaved has given up, or belongs to such a row.
func (q *Request) isYielded(list, name string) bool {
	rest, isInList := strings.CutPrefix(name, list+".")
	index, _, _ := strings.Cut(rest, ".")
	return isInList && (q.yielded[name] || q.yielded[list+"."+index])
}

// ChosenRows returns the sent rows of a list after UseSaved, in the order of their indexes. The receiver may be nil.
func (q *Request) ChosenRows(list string, rows []form.ShownRow) []form.ShownRow {
	if q == nil || q.fields[list] == nil {
		return rows
	}
	sent := q.fields[list]
	rows = slices.DeleteFunc(rows, func(row form.ShownRow) bool { return q.yielded[rowName(list, row.Index)] })
	for _, y := range sent.yields {
		if y.cell == "" {
			rows = append(rows, form.ShownRow{Index: y.index, Position: y.position, Key: sent.token.Rows[y.position].Key})
		}
	}
	slices.SortFunc(rows, func(a, b form.ShownRow) int { return cmp.Compare(a.Index, b.Index) })
	return rows
}

// withYields returns a field with a token that says all that the request has said about it. What UseSaved has given up is described as this
// rendering shows it, and again gets the names of these cells.
func (r *Rendering) withYields(q *Request, sent *sentField, again *Again) *sentField {
	if !sent.isAmended {
		return sent
	}
	amended := *sent
	amended.token.Rows = slices.Clone(sent.token.Rows)
	for _, y := range sent.yields {
		row := &amended.token.Rows[y.position]
		switch now := r.fields[sent.Name].rowWith(row.ID); {
		case y.cell == "" && now.Index != noRow:
			*row = now
		case y.cell != "":
			again.Hidden = append(again.Hidden, Hidden{FieldYield, rowName(sent.Name, y.index) + "." + y.cell})
			if now.Cells[y.cell] != nil {
				cell := *now.Cells[y.cell]
				row.Cells = maps.Clone(row.Cells)
				cell.IsOwn, row.Cells[y.cell] = true, &cell
			}
		}
	}
	amended.text = q.form.write(sent.Name, amended.token)
	return &amended
}
