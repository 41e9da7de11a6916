package csvimport

import (
	"context"
	"database/sql"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// labelsPerCommit is the number of labels that prepare stores in one transaction.
const labelsPerCommit = 1000

// label is the digests of a label as it is written, and without its case. A row that fits the first is preferred.
type label [2]digest

// labelOf returns the digests for a stored row to which a field can refer.
func labelOf(field, title string) label {
	return label{digestOf("label", field, tidy.Words(title)), digestOf("caseless label", field, caseless(title))}
}

// labelInFile returns the digests for a row of the file.
func labelInFile(title string) label {
	return labelOf("", title)
}

func (k targets) addLabel(l label, target string) {
	k.add(l[0], target)
	k.add(l[1], target)
}

func (k targets) find(l label) []string {
	if targets := k[l[0]]; targets != nil {
		return targets
	}
	return k[l[1]]
}

// prepare forgets an earlier check, and looks up all labels of the file. It reads the choices of each reference once, because a search
// for each label would read them as often as the file has rows. A repeat starts again.
func (r run) prepare(ctx context.Context) error {
	if err := r.deleteAll(ctx, r.imp, targetTable, problemTable); err != nil {
		return err
	}
	if references := r.references(); len(references) > 0 {
		offered, err := r.readChoices(ctx, references)
		if err != nil {
			return err
		}
		if err := r.saveUsedLabels(ctx, references, offered); err != nil {
			return err
		}
	}
	return r.moveTo(ctx, r.imp, Checking)
}

// references returns those that have a column.
func (r run) references() []rows.ImportField {
	return slices.DeleteFunc(slices.Clone(r.fields), func(f rows.ImportField) bool {
		return !f.IsReference || !slices.Contains(r.imp.Fields, f.Name)
	})
}

func (r run) readChoices(ctx context.Context, references []rows.ImportField) (targets, error) {
	tx, err := r.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return nil, err
	}
	defer func() { _ = tx.Rollback() }() // it has written nothing
	offered := targets{}
	for _, f := range references {
		choices, err := r.into.Choices(ctx, tx, f.Name, "")
		if err != nil {
			return nil, err
		}
		for _, choice := range choices {
			if f.HasKeys {
				choice.Label, choice.Detail = choice.ID, ""
			}
			offered.addLabel(labelOf(f.Name, choice.FullLabel()), choice.ID)
			if choice.Detail != "" { // the label alone is ambiguous, and not unknown
				offered.addLabel(labelOf(f.Name, choice.Label), choice.ID)
			}
		}
	}
	return offered, nil
}

// saveUsedLabels stores those of the offered labels that the file has. If rows can refer to rows of the file, it also stores their titles.
func (r run) saveUsedLabels(ctx context.Context, references []rows.ImportField, offered targets) error {
	refersToFile := slices.ContainsFunc(references, func(f rows.ImportField) bool { return f.RefersToOwnTable })
	used := targets{}
	for position := 0; position < r.imp.Rows; {
		p, err := r.readPiece(ctx, position)
		if err != nil {
			return err
		}
		position += len(p.rows)
		for _, row := range p.rows {
			for _, d := range r.labelsOf(row, references) {
				if ids := offered[d]; ids != nil {
					used[d] = ids
					delete(offered, d)
				}
			}
			if title := r.titleOf(row); refersToFile && title != "" {
				used.addLabel(labelInFile(title), strconv.Itoa(row.Number))
			}
		}
		if len(used) >= labelsPerCommit || position == r.imp.Rows {
			if err := r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error { return r.saveTargets(ctx, tx, used) }); err != nil {
				return err
			}
			clear(used)
		}
	}
	return nil
}

// labelsOf returns the digests under which the references of a row can be found.
func (r run) labelsOf(row csvfile.Row, references []rows.ImportField) []digest {
	var digests []digest
	for _, f := range references {
		if title := r.labelIn(row, f); title != "" {
			stored, inFile := labelOf(f.Name, title), labelInFile(title)
			digests = append(digests, stored[:]...)
			if f.RefersToOwnTable {
				digests = append(digests, inFile[:]...)
			}
		}
	}
	return digests
}

// labelIn returns a field's cell as a combobox would show it, or "" if it is empty.
func (r run) labelIn(row csvfile.Row, f rows.ImportField) string {
	if text := r.textOf(row, f); text != "" {
		return r.into.Title(f, text)
	}
	return ""
}

// titleOf returns the label that a row of the file will have, or "".
func (r run) titleOf(row csvfile.Row) string {
	parts := slices.DeleteFunc(slices.Clone(r.fields), func(f rows.ImportField) bool { return f.TitlePart == 0 })
	slices.SortFunc(parts, func(a, b rows.ImportField) int { return a.TitlePart - b.TitlePart })
	var title string
	for _, f := range parts {
		title = tidy.Words(title + " " + r.labelIn(row, f))
	}
	if title == "" {
		return ""
	}
	return r.into.Locale.Title(title)
}
