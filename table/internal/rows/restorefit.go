package rows

// Tables and rows can have changed since a deletion. This file takes out of a deleted row what no longer fits, and tells the user.

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// These keep the message about losses short. The history has all of them.
const (
	maxNamedLosses = 3
	maxNamedBytes  = 80
)

var (
	textOneIncomplete  = texts.New("“{name}” came back without {lost}. Its history says what is missing.")
	textManyIncomplete = texts.New("{count} records came back incomplete, such as “{name}” without {lost}. Their histories say what is missing.")
)

// rowKey names a row of any table.
type rowKey struct{ table, id string }

// presence is the state of a row to which a deleted one refers.
type presence int

const (
	stored     presence = iota + 1 // or it is a part of the same restore
	restorable                     // from deleted_rows
	gone
)

// fitAll removes the values whose columns are gone, the lines whose tables are gone, and the tags that are deleted.
func (s *restorer) fitAll(ctx context.Context, all []*pendingRow) error {
	tags := map[*Source][]string{}
	for _, p := range all {
		for _, part := range append(p.placedLines(), placed{p.rows.def.Name, p.Columns}) {
			s.presence[rowKey{part.table, part.row.text("id")}] = stored
			if f := p.rows.tagsIn(part.table); f != nil {
				tags[f.source] = append(tags[f.source], f.tagOf(part.row))
			}
		}
	}
	for source, ids := range tags {
		if err := s.lookFor(ctx, source, ids); err != nil {
			return err
		}
	}
	for _, p := range all {
		if err := s.fit(ctx, p); err != nil {
			return err
		}
	}
	return nil
}

func (f *tagsField) tagOf(link snapshot) string { return f.source.Key.IDOf(link.text(f.TagColumn)) }

// lookFor finds the presence of some rows of a source.
func (s *restorer) lookFor(ctx context.Context, source *Source, ids []string) error {
	unknown := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id string) bool { return s.presence[rowKey{source.Table, id}] != 0 })
	for some := range slices.Chunk(unknown, idsPerRead) {
		key := statement.Quote(source.keyColumn())
		inTable := statement.Query{Select: "CAST(" + key + " AS text)", From: statement.Quote(source.Table), ID: key}
		inTable.WhereKey(source.Key, some...)
		keys, err := statement.Values[string](ctx, s.to.tx, inTable, "")
		if err != nil {
			return err
		}
		inDeleted := statement.Query{Select: "row_id", From: "deleted_rows", ID: "row_id"}
		inDeleted.Where("table_name = ? AND created > ?", source.Table, time.Now().Add(-keepDeleted).UnixMicro())
		inDeleted.WhereKey(0, some...)
		deleted, err := statement.Values[string](ctx, s.to.tx, inDeleted, "")
		if err != nil {
			return err
		}
		for _, id := range some {
			s.presence[rowKey{source.Table, id}] = gone
		}
		for _, id := range deleted {
			s.presence[rowKey{source.Table, id}] = restorable
		}
		for _, key := range keys {
			s.presence[rowKey{source.Table, source.Key.IDOf(key)}] = stored
		}
	}
	return nil
}

func (s *restorer) fit(ctx context.Context, p *pendingRow) error {
	l, err := s.to.layoutOf(ctx, p.rows.def.Name)
	if err != nil {
		return err
	}
	p.lost.Fields = p.valuesWithoutColumn(l)
	p.rows.fillNewColumns(p.Columns, l)
	for _, f := range p.rows.tags {
		p.deleteLines(f.Name, func(link keptRow) bool { return s.presence[rowKey{f.source.Table, f.tagOf(link.Columns)}] != stored })
	}
	if err := s.fitLines(ctx, p, p.keptRow); err != nil {
		return err
	}
	p.lost.Fields = append(p.lost.Fields, p.tagsWithoutLink()...)
	return nil
}

func (k keptRow) deleteLines(table string, isUnwanted func(keptRow) bool) {
	if lines, ok := k.Lines[table]; ok {
		k.Lines[table] = slices.DeleteFunc(lines, isUnwanted)
	}
}

// fitLines adds the losses in the lines of a row to p.
func (s *restorer) fitLines(ctx context.Context, p *pendingRow, of keptRow) error {
	for _, table := range slices.Sorted(maps.Keys(of.Lines)) {
		l, err := s.to.layoutOf(ctx, table)
		if err != nil {
			return err
		}
		for _, line := range of.Lines[table] {
			lost := p.rows.lossOfLine(table, line, line.valuesWithoutColumn(l))
			if len(l.columns) == 0 {
				lost.Kind, lost.Fields = Delete, slices.DeleteFunc(lost.Fields, func(f fieldDifference) bool { return f.From.IsSecret })
			}
			if line.Shown != nil && (lost.Kind == Delete || len(lost.Fields) > 0) { // a link has no Shown
				p.lost.Lines = append(p.lost.Lines, lost)
			}
			if field, ok := p.rows.linesIn(table); ok {
				field.table.fillNewColumns(line.Columns, l)
			}
			if err := s.fitLines(ctx, p, line); err != nil {
				return err
			}
		}
		if len(l.columns) == 0 {
			delete(of.Lines, table)
		}
	}
	return nil
}

// linesIn finds the field whose lines a table has.
func (t *Table) linesIn(table string) (linesField, bool) {
	i := slices.IndexFunc(t.lines, func(field linesField) bool { return field.table.def.Name == table })
	if i < 0 {
		return linesField{}, false
	}
	return t.lines[i], true
}

// lossOfLine describes a line of a table that comes back without some fields.
func (t *Table) lossOfLine(table string, line keptRow, fields []fieldDifference) lineDifference {
	lost := lineDifference{Kind: Update, Name: table, Title: line.Title, Fields: fields, IsApart: line.Struct != ""}
	if field, ok := t.linesIn(table); ok {
		lost.Name = field.Name
	} else if lost.Title.ID == "" { // the expression of a title may have read a row that a viewer does not see
		lost.Title.IsSecret = !slices.ContainsFunc(slices.Collect(maps.Values(line.Shown)), func(value shown) bool {
			return value.ID == "" && t.locale.Title(value.Text) == line.Title.Text
		})
	}
	return lost
}

// valuesWithoutColumn returns the values whose columns were renamed or dropped.
func (k keptRow) valuesWithoutColumn(l layout) (lost []fieldDifference) {
	for column, raw := range k.Columns {
		if raw == nil || raw.Text == "" || l.has(column) {
			continue
		}
		name, isField := k.Names[column]
		value, isShown := k.Shown[cmp.Or(name, column)]
		if name == "-" {
			name, value = column, shown{IsSecret: true}
		} else if !isShown {
			value = shown{Text: raw.Text, IsSecret: !isField}
		}
		lost = append(lost, fieldDifference{Name: cmp.Or(name, column), From: value})
	}
	slices.SortFunc(lost, func(a, b fieldDifference) int { return cmp.Compare(a.Name, b.Name) })
	return lost
}

// fillNewColumns gives the value of an empty field to each column that is newer than a snapshot and has no default, as after a rename.
func (t *Table) fillNewColumns(row snapshot, l layout) {
	for _, column := range l.columns {
		if _, isKnown := row[column.Name]; isKnown || column.Default != "" {
			continue
		}
		i := slices.IndexFunc(t.written, func(c Column) bool { return strings.EqualFold(c.DB, column.Name) })
		if i < 0 || t.written[i].IsFile() || t.def.References[t.written[i].Name] != nil {
			continue
		}
		switch empty, _ := driver.DefaultParameterConverter.ConvertValue(t.written[i].Argument(t.NewRow())); empty.(type) { // nil after an error
		case string, int64, float64:
			row[column.Name] = rawValueOf(empty)
		case bool:
			row[column.Name] = &rawValue{Text: "0", Type: l.dialect.Choose("integer", "")}
		}
	}
}

// tagsWithoutLink returns the tags whose links do not come back, by their fields.
func (p *pendingRow) tagsWithoutLink() (lost []fieldDifference) {
	for name, value := range p.Shown {
		if value.Tags == nil {
			continue
		}
		isLinked := map[string]bool{}
		c, _ := p.rows.Column(name)
		for _, line := range p.placedLines() {
			if c.tags != nil && strings.EqualFold(line.table, c.tags.Name) {
				isLinked[c.tags.tagOf(line.row)] = true
			} else if c.tags == nil && line.row.text("id") == "" { // the Def lacks the field, so any column of any link may have the tag
				for column := range line.row {
					isLinked[line.row.text(column)], isLinked[statement.TextKey.IDOf(line.row.text(column))] = true, true
				}
			}
		}
		if tags := slices.DeleteFunc(slices.Clone(value.Tags), func(tag shown) bool { return isLinked[tag.ID] }); len(tags) > 0 {
			lost = append(lost, fieldDifference{Name: name, From: shown{Tags: tags}})
		}
	}
	slices.SortFunc(lost, func(a, b fieldDifference) int { return cmp.Compare(a.Name, b.Name) })
	return lost
}

// emptyGoneReferences empties the optional references of a row and of its lines whose rows can never come back. The user could otherwise
// do nothing about the refusal.
func (s *restorer) emptyGoneReferences(ctx context.Context, p *pendingRow) error {
	for _, part := range p.parts() {
		var lost []fieldDifference
		for _, c := range Keep(part.rows.written, part.rows.canLoseReference) {
			source, key := part.rows.def.References[c.Name], part.Columns.text(c.DB)
			if key == "" {
				continue
			}
			id := source.Key.IDOf(key)
			if err := s.lookFor(ctx, source, []string{id}); err != nil {
				return err
			}
			if s.presence[rowKey{source.Table, id}] == gone {
				part.Columns.setNull(c.DB)
				lost = append(lost, fieldDifference{Name: c.Name, From: part.Shown[c.Name]})
			}
		}
		if part == p {
			p.lost.Fields = append(p.lost.Fields, lost...)
		} else if len(lost) > 0 {
			p.lost.Lines = append(p.lost.Lines, p.rows.lossOfLine(part.rows.def.Name, part.keptRow, lost))
		}
	}
	return nil
}

// canLoseReference reports whether a column is an optional reference that does not decide who sees the row.
func (t *Table) canLoseReference(c Column) bool {
	conditions := strings.Join(slices.Collect(maps.Values(t.def.Visible)), " ")
	return t.def.References[c.Name] != nil && c.Is("null") && !slices.Contains(t.def.Follows, c.Name) && !statement.Mentions(conditions, c.DB)
}

// allLost returns the losses of the row, and of those that were deleted with it, whose tables may have no history.
func (p *pendingRow) allLost() difference {
	all := difference{Fields: p.lost.Fields, Lines: slices.Clone(p.lost.Lines)}
	for _, other := range flattened(p.with...) {
		table := other.rows.def.Name
		if len(other.lost.Fields) > 0 {
			all.Lines = append(all.Lines, p.rows.lossOfLine(table, other.keptRow, other.lost.Fields))
		}
		for _, line := range other.lost.Lines {
			line.Name, line.IsApart, line.Title.IsSecret = table, true, line.Title.ID == "" && other.rows.def.Rules != nil
			all.Lines = append(all.Lines, line)
		}
	}
	return all
}

// noteLosses adds what has not come back to the message of the submit.
func (r *Rows) noteLosses(ctx context.Context, tx *sql.Tx, back []*pendingRow) error {
	incomplete := slices.DeleteFunc(slices.Clone(back), func(p *pendingRow) bool { return p.allLost().isEmpty() })
	if len(incomplete) == 0 {
		return nil
	}
	reader, first, text := newReader(tx), incomplete[0], textOneIncomplete
	if len(incomplete) > 1 {
		text = textManyIncomplete
	}
	name := ellipsis.Cut(reader.title(ctx, r, first.Title), maxNamedBytes)
	lost := r.nameLosses(r.losses(ctx, reader, first.allLost()))
	writeclient.Note(ctx, r.locale.Say(text, "{name}", name, "{lost}", lost, "{count}", r.locale.Count(len(incomplete))))
	return reader.err
}

// nameLosses returns a text like: Phone “123”, Lines (Unit).
func (t *Table) nameLosses(fields []FieldChange, lines []LineChange) string {
	var names []string
	for _, f := range fields {
		if f.From == t.locale.Say(TextHidden) {
			names = append(names, f.Label)
		} else {
			names = append(names, f.Label+" "+t.locale.QuoteAll([]string{ellipsis.Cut(f.From, maxNamedBytes)}))
		}
	}
	for _, line := range lines {
		var labels []string
		for _, f := range line.Fields {
			labels = append(labels, f.Label)
		}
		name := line.Label
		if line.Kind != Delete && len(labels) > 0 {
			name += " (" + strings.Join(labels, ", ") + ")"
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) > maxNamedLosses {
		names = append(names[:maxNamedLosses], "…")
	}
	return strings.Join(names, ", ")
}
