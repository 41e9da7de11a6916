package rows

// Two values can differ although people read the same: two members have one name, or a format rounds. This file tells them apart.

import (
	"context"
	"database/sql/driver"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
)

var textDifferent = texts.New("{value} (a different one)")

// lookAlike reports whether two texts differ at most in what a reader does not see.
func lookAlike(a, b string) bool {
	visible := func(text string) string {
		return strings.Join(strings.FieldsFunc(strings.Map(dropInvisible, norm.NFC.String(text)), isBlank), " ")
	}
	return a == b || visible(strings.TrimSpace(a)) == visible(strings.TrimSpace(b))
}

func isBlank(r rune) bool { return unicode.IsSpace(r) && r != '\n' }

func dropInvisible(r rune) rune {
	if unicode.Is(unicode.Cf, r) {
		return -1
	}
	return r
}

// addExactValues adds the cells of an export, or else the stored values, to the two texts of a column if its format hides their difference.
func (t *Table) addExactValues(c Column, field *fieldDifference, before, after any) {
	if t.def.References[c.Name] != nil || c.IsFile() || field.From.Text == "" || !lookAlike(field.From.Text, field.To.Text) {
		return
	}
	from, _ := t.locale.Cell(c.In(before).Interface())
	to, _ := t.locale.Cell(c.In(after).Interface())
	if lookAlike(from, to) {
		from, to = c.storedText(before), c.storedText(after)
	}
	if !lookAlike(from, to) {
		field.From.Text, field.To.Text = withHint(field.From.Text, from), withHint(field.To.Text, to)
	}
}

// TellApart returns the texts of a column that differs in two rows, with a hint if they are equal.
func (t *Table) TellApart(c Column, before, after any, from, to string) (fromText, toText string) {
	field := fieldDifference{From: shown{Text: from}, To: shown{Text: to}}
	if t.addExactValues(c, &field, before, after); field.From.Text == field.To.Text {
		field.To.Text = t.locale.Say(textDifferent, "{value}", to)
	}
	return field.From.Text, field.To.Text
}

func (c Column) storedText(row any) string {
	value, err := driver.DefaultParameterConverter.ConvertValue(c.Argument(row))
	if moment, ok := value.(time.Time); ok {
		return moment.UTC().Format(time.RFC3339Nano)
	}
	if err != nil || value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// withHint adds a hint to a text, unless it says nothing new.
func withHint(text, hint string) string {
	switch {
	case hint == "" || hint == text:
		return text
	case strings.HasPrefix(hint, text+" ("):
		return hint
	}
	return text + " (" + hint + ")"
}

// differentTexts is text for two different values of a column. The results do not look alike, unless both are empty.
func (rd *reader) differentTexts(ctx context.Context, r *Rows, c Column, a, b shown) (from, to string) {
	if from, to = rd.text(ctx, r, c, a), rd.text(ctx, r, c, b); from == "" || !lookAlike(from, to) {
		return from, to
	}
	if from, to = rd.detailedText(ctx, r, c, a, b), rd.detailedText(ctx, r, c, b, a); lookAlike(from, to) {
		to = r.locale.Say(textDifferent, "{value}", to)
	}
	return from, to
}

// detailedText is text with the parent and the detail that the row of a reference has now, for the rows that another value lacks. Those
// are not stored, so the address of a user goes with their account.
func (rd *reader) detailedText(ctx context.Context, r *Rows, c Column, value, other shown) string {
	if value.Tags != nil {
		var labels []string
		for _, tag := range value.Tags {
			labels = append(labels, rd.detailedText(ctx, r, c, tag, other))
		}
		return csvfile.JoinList(labels)
	}
	text, source := rd.text(ctx, r, c, value), r.def.References[c.Name]
	if source == nil || value.ID == "" || value.ID == other.ID || slices.ContainsFunc(other.Tags, func(tag shown) bool { return tag.ID == value.ID }) {
		return text
	}
	found, _ := rd.choice(ctx, r, source, value.ID)
	return withHint(text, found.FullLabel())
}
