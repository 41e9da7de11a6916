package rows

// This file reads a history for a viewer.

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
)

// Change is table.Change.
type Change struct {
	ID           string
	Kind         Kind
	Time         time.Time
	UserID, User string
	Fields       []FieldChange
	Lines        []LineChange
}

// FieldChange is table.FieldChange.
type FieldChange struct {
	Name, Label string
	From, To    string
}

// LineChange is table.LineChange.
type LineChange struct {
	Kind        Kind
	Name, Label string
	Title       string
	Fields      []FieldChange
}

// History returns a page of the changes of a row, from the newest. It has none if the viewer does not see the row.
func (r *Rows) History(ctx context.Context, tx *sql.Tx, id string, page int) ([]Change, Position, error) {
	if visible, err := r.idsOf(ctx, tx, r.among(id)); err != nil || len(visible) == 0 {
		return nil, Position{Number: 1, PerPage: rowsPerPage}, err
	}
	var entries []historyEntry
	q := r.historyOf(id)
	q.sql.Order = " ORDER BY h.number DESC, h.id"
	at, err := q.Page(ctx, tx, page, &entries)
	if err != nil {
		return nil, at, r.explainLog(r.history, err)
	}
	var changes []Change
	reader := newReader(tx)
	for _, e := range entries {
		var changed difference
		if err := json.Unmarshal([]byte(e.Changes), &changed); err != nil {
			return nil, at, fmt.Errorf("read the entry %s of row_history: %w", e.ID, err)
		}
		change := Change{ID: e.ID, Kind: Kind(e.Kind), Time: time.UnixMicro(e.Created).UTC(), UserID: e.UserID, User: reader.user(ctx, r, e.UserID)}
		if change.Kind == Restore {
			change.Fields, change.Lines = r.losses(ctx, reader, changed)
		} else {
			change.Fields, change.Lines = r.fieldChanges(ctx, reader, changed.Fields), r.lineChanges(ctx, reader, changed.Lines)
		}
		changes = append(changes, change)
	}
	return changes, at, reader.err
}

// fieldChanges leaves out the fields that the struct no longer has.
func (r *Rows) fieldChanges(ctx context.Context, reader *reader, fields []fieldDifference) (changes []FieldChange) {
	for _, f := range fields {
		if c, ok := r.Column(f.Name); ok {
			from, to := reader.differentTexts(ctx, r, c, f.From, f.To)
			changes = append(changes, FieldChange{c.Name, r.LabelOf(r.LabelColumn(c)), from, to})
		}
	}
	return changes
}

func (r *Rows) lineChanges(ctx context.Context, reader *reader, lines []lineDifference) (changes []LineChange) {
	for _, line := range lines {
		i := slices.IndexFunc(r.lines, func(field linesField) bool { return field.Name == line.Name })
		if i < 0 {
			continue
		}
		of := r.ofLines(r.lines[i])
		changes = append(changes, LineChange{
			Kind: line.Kind, Name: line.Name, Label: r.LabelOf(r.lines[i].Column),
			Title: reader.title(ctx, of, line.Title), Fields: of.fieldChanges(ctx, reader, line.Fields),
		})
	}
	return changes
}

// losses returns what a restore has not brought back. Unlike the changes of an update, it has what the struct no longer has.
func (r *Rows) losses(ctx context.Context, reader *reader, lost difference) ([]FieldChange, []LineChange) {
	var lines []LineChange
	for _, line := range lost.Lines {
		change := LineChange{Kind: line.Kind, Name: line.Name, Label: r.locale.LabelOf(line.Name), Title: r.locale.Say(TextHidden)}
		if i := slices.IndexFunc(r.lines, func(field linesField) bool { return field.Name == line.Name }); i >= 0 && !line.IsApart {
			of := r.ofLines(r.lines[i])
			change.Label, change.Title, change.Fields = r.LabelOf(r.lines[i].Column), reader.title(ctx, of, line.Title), of.lostFields(ctx, reader, line.Fields)
		} else if !line.IsApart || !r.mayMissRowsOf(line.Name) {
			change.Title = r.formerText(ctx, reader, line.Title)
			for _, f := range line.Fields {
				change.Fields = append(change.Fields, r.formerField(ctx, reader, f))
			}
		}
		lines = append(lines, change)
	}
	return r.lostFields(ctx, reader, lost.Fields), lines
}

func (r *Rows) lostFields(ctx context.Context, reader *reader, fields []fieldDifference) (changes []FieldChange) {
	for _, f := range fields {
		if c, ok := r.Column(f.Name); ok && r.def.References[c.Name] != nil && !f.From.IsSecret {
			changes = append(changes, FieldChange{Name: c.Name, Label: r.LabelOf(r.LabelColumn(c)), From: reader.text(ctx, r, c, f.From)})
		} else {
			changes = append(changes, r.formerField(ctx, reader, f))
		}
	}
	return changes
}

// formerField describes a field by its stored name alone.
func (r *Rows) formerField(ctx context.Context, reader *reader, f fieldDifference) FieldChange {
	name := strings.TrimSuffix(f.Name, "_id")
	if one, isList := strings.CutSuffix(f.Name, "_ids"); isList {
		name = one + "s"
	}
	return FieldChange{Name: f.Name, Label: r.locale.LabelOf(name), From: r.formerText(ctx, reader, f.From)}
}

// formerText is reader.text for the value of a field that is gone. The table of such a reference is unknown, so a viewer gets the label
// only if they see all rows, or find its row through another reference.
func (r *Rows) formerText(ctx context.Context, reader *reader, value shown) string {
	switch {
	case value.Tags != nil:
		var labels []string
		for _, tag := range value.Tags {
			labels = append(labels, r.formerText(ctx, reader, tag))
		}
		return csvfile.JoinList(labels)
	case value.IsSecret:
		return r.locale.Say(TextHidden)
	case value.ID == "" || !r.mayMissRowsOf(""):
		return value.Text
	}
	for _, source := range r.def.References {
		if found, ok := reader.choice(ctx, r, source, value.ID); ok && source.Key == 0 { // only random ids are unique among all tables
			return found.Label
		}
	}
	return r.locale.Say(TextHidden)
}

// mayMissRowsOf reports whether the viewer may be unable to see a row of a table. One without a Def stands for any table.
func (r *Rows) mayMissRowsOf(table string) bool {
	if !slices.ContainsFunc(r.def.Registry.named(table), (*Table).hasLogs) {
		table = ""
	}
	if r.restrictions == nil && r.user == "" { // the viewer of a live query has no role if that is irrelevant for the tables of the Def
		return r.def.Rules.HideMoreOf(table, r.def.Name)
	}
	return r.restrictions != nil && (table == "" || r.restrictions.Narrows(table))
}
