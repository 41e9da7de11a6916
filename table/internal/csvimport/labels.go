package csvimport

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// labelsPerCommit is the number of labels that are stored in one transaction.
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

// prepareLabels looks up all labels of the file. It reads the choices of each reference once, because a search for each label would read
// them as often as the file has rows.
func (r run) prepareLabels(ctx context.Context) error {
	references := r.references()
	if len(references) == 0 {
		return nil
	}
	offered, err := r.readChoices(ctx, references)
	if err != nil {
		return err
	}
	return r.saveUsedLabels(ctx, references, offered)
}

// references returns those that have a column.
func (r run) references() []importer.Field {
	return slices.DeleteFunc(slices.Clone(r.fields), func(f importer.Field) bool {
		return !f.IsReference || !slices.Contains(r.imp.Fields, f.Name)
	})
}

func (r run) readChoices(ctx context.Context, references []importer.Field) (targets, error) {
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
			offered.addChoice(f, choice)
		}
	}
	return offered, nil
}

// addChoice adds each label under which a file can name a row.
func (k targets) addChoice(f importer.Field, choice rows.Choice) {
	if f.HasKeys {
		choice = rows.Choice{ID: choice.ID, Label: choice.ID, OwnLabel: choice.ID, Within: choice.Within}
	}
	// A label without its parent or its detail is right if only one row has it, and otherwise ambiguous.
	titles := []string{choice.FullLabel(), choice.Label, choice.OwnLabel}
	if choice.Detail = choice.Address; choice.Address != "" {
		titles = append(titles, choice.FullLabel(), choice.Address)
	}
	for _, title := range slices.Compact(titles) {
		k.addLabel(labelOf(f.Name, title), choice.ID)
		if f.NarrowedBy != "" {
			k.addLabel(labelWithin(f.Name, choice.Within, title), choice.ID)
		}
	}
}

// useOf returns the digest for a label that no single stored row has. If several rows of the file have it, their number is kept there.
func useOf(field, title string) digest {
	return digestOf("use", field, tidy.Words(title))
}

// saveUsedLabels stores those of the offered labels that the file has. If rows can refer to rows of the file, it also stores their titles.
func (r run) saveUsedLabels(ctx context.Context, references []importer.Field, offered targets) error {
	refersToFile := slices.ContainsFunc(references, func(f importer.Field) bool { return f.RefersToOwnTable })
	unsaved, isSaved, unknown := targets{}, map[digest]bool{}, map[digest]int{}
	save := func(least int) error {
		if len(unsaved) < least {
			return nil
		}
		defer clear(unsaved)
		return r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error { return r.saveTargets(ctx, tx, unsaved) })
	}
	note := func(row csvfile.Row, f importer.Field, title string) {
		l := labelOf(f.Name, title)
		if ids, isNarrowed := r.narrow(row, f, offered); isNarrowed {
			if d := r.narrowedLabel(row, f); !isSaved[d] {
				unsaved[d], isSaved[d] = ids, true
			}
			return
		}
		for _, d := range l {
			if ids := offered[d]; ids != nil && !isSaved[d] {
				unsaved[d], isSaved[d] = ids, true
			}
		}
		if len(offered.find(l)) != 1 && r.refusalOfRow(row) == "" {
			unknown[useOf(f.Name, title)]++
		}
	}
	err := r.eachPiece(ctx, func(p piece) error {
		for _, row := range p.rows {
			for _, f := range references {
				for _, title := range r.labelsIn(row, f) {
					note(row, f, title)
				}
			}
			if refersToFile && r.titleOf(row) != "" {
				unsaved.addLabel(labelInFile(r.titleOf(row)), strconv.Itoa(row.Number))
			}
		}
		return save(labelsPerCommit)
	})
	for d, count := range unknown {
		if err == nil && count > 1 {
			unsaved.add(d, strconv.Itoa(count))
			err = save(labelsPerCommit)
		}
	}
	return cmp.Or(err, save(1))
}

// readLabels returns what prepareLabels has stored for some rows. Only the check needs the uses.
func (r run) readLabels(ctx context.Context, some []csvfile.Row) (targets, error) {
	var digests []digest
	for _, f := range r.references() {
		titles := map[string]bool{}
		for _, row := range some {
			for _, title := range r.labelsIn(row, f) {
				titles[title] = true
			}
			if f.NarrowedBy != "" {
				digests = append(digests, r.narrowedLabel(row, f))
			}
		}
		for title := range titles {
			stored := labelOf(f.Name, title)
			if digests = append(digests, stored[:]...); f.RefersToOwnTable {
				inFile := labelInFile(title)
				digests = append(digests, inFile[:]...)
			}
			if r.imp.State == Checking {
				digests = append(digests, useOf(f.Name, title))
			}
		}
	}
	return r.readTargets(ctx, digests)
}

// labelIn returns a field's cell as a combobox would show it, or "" if it is empty.
func (r reader) labelIn(row csvfile.Row, f importer.Field) string {
	if text := r.textOf(row, f); text != "" {
		return r.into.Title(f, text)
	}
	return ""
}

// titleOf returns the label that a row of the file will have, or "".
func (r run) titleOf(row csvfile.Row) string {
	parts := slices.DeleteFunc(slices.Clone(r.fields), func(f importer.Field) bool { return f.TitlePart == 0 })
	slices.SortFunc(parts, func(a, b importer.Field) int { return a.TitlePart - b.TitlePart })
	var title string
	for _, f := range parts {
		title = tidy.Words(title + " " + r.labelIn(row, f))
	}
	if title == "" {
		return ""
	}
	return r.into.Locale.Title(title)
}
