package dashboard

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"
)

// toneKind is the color of a state or a graph. What is normal has none.
type toneKind string

// The tones.
const (
	toneNormal toneKind = ""
	toneSoft   toneKind = "soft" // finished or unimportant
	toneGood   toneKind = "good"
	toneWarn   toneKind = "warn" // needs attention soon
	toneBad    toneKind = "bad"  // needs attention now
)

// class returns the class of an element that has parts in this tone.
func (t toneKind) class() string {
	if t == toneNormal {
		return ""
	}
	return "is-" + string(t)
}

// shape returns the shape for a sentence in this tone.
func (t toneKind) shape() shapeKind {
	switch t {
	case toneBad:
		return shapeFailed
	case toneWarn:
		return shapeWarning
	case toneGood:
		return shapeDone
	}
	return shapeWaiting
}

// shapeKind is the icon of a stateLabel. It also decides about the color.
type shapeKind string

// The shapes.
const (
	shapeDone      shapeKind = "done"
	shapeRunning   shapeKind = "run"
	shapeWaiting   shapeKind = "wait"
	shapeScheduled shapeKind = "clock"
	shapeRejected  shapeKind = "no"
	shapeRetrying  shapeKind = "retry"
	shapePaused    shapeKind = "pause"
	shapeWarning   shapeKind = "warn"
	shapeFailed    shapeKind = "dead"
)

func (s shapeKind) tone() toneKind {
	switch s {
	case shapeDone, shapeScheduled, shapeRejected:
		return toneSoft
	case shapeRetrying, shapePaused, shapeWarning:
		return toneWarn
	case shapeFailed:
		return toneBad
	}
	return toneNormal
}

// tableColumn is a column of a dataTable.
type tableColumn struct {
	Title string
	// Class has any of these words: "num" aligns numbers, and "nowrap" keeps text on one line. On a phone, the first line of a row has the
	// cells "main" and "key", "hide" is left out, and the others follow with their titles.
	Class string
}

// dataTable shows its children, which are plain <tr> and <td> elements, below the titles of the columns. It gives each cell the class and
// label of its column, so put the whole dataTable into a live component. The caption is for screen readers. Without rows it shows "None."
//
// Rows that have an id keep their place while the operator points at the table. A link with the class "row" covers its whole row, and
// aria-current="true" marks a row as selected.
func dataTable(caption string, columns []tableColumn) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		var rows strings.Builder
		children := templ.GetChildren(ctx)
		ctx = templ.ClearChildren(ctx)
		if err := children.Render(ctx, &rows); err != nil {
			return err
		}
		return tableOf(caption, columns, labelCells(strings.TrimSpace(rows.String()), columns)).Render(ctx, w)
	})
}

// rowOrCell matches start tags. Templates escape angle brackets in text and attributes.
var rowOrCell = regexp.MustCompile(`<t[rd]( [^>]*)?>`)

// labelCells adds roles, classes and labels to rows. Browsers drop the implicit roles if CSS changes the layout of a table.
func labelCells(rows string, columns []tableColumn) string {
	var rest []tableColumn
	return rowOrCell.ReplaceAllStringFunc(rows, func(tag string) string {
		name, attributes := tag[:3], tag[3:]
		if name == "<tr" {
			rest = columns
			return `<tr role="row"` + attributes
		}
		if len(rest) == 0 || strings.Contains(attributes, ` colspan="`) {
			return `<td role="cell"` + attributes
		}
		column := rest[0]
		rest = rest[1:]
		class := ` class="` + templ.EscapeString(column.Class)
		if before, after, found := strings.Cut(attributes, ` class="`); found {
			attributes = before + class + " " + after
		} else if column.Class != "" {
			attributes = class + `"` + attributes
		}
		if column.Title != "" {
			attributes = ` data-l="` + templ.EscapeString(column.Title) + `"` + attributes
		}
		return `<td role="cell"` + attributes
	})
}

// sparkPoints returns the line of at least two values in a box that is 30 high, and one wide for each step.
func sparkPoints(values []float64) string {
	top := max(slices.Max(values), 1e-9)
	points := make([]string, len(values))
	for i, value := range values {
		points[i] = fmt.Sprintf("%d,%.0f", i, 30-28*max(value, 0)/top)
	}
	return strings.Join(points, " ")
}

// share returns a part of a whole as a length in an SVG, from 0% to 100%.
func share(part, whole float64) string {
	if whole <= 0 {
		return "0%"
	}
	return fmt.Sprintf("%.1f%%", 100*min(max(part/whole, 0), 1))
}

// fact is a short statement below a heading, of which the value is emphasized. Facts without a value are left out.
type fact struct{ before, value, after string }

// choice is one of several links that select what a list shows.
type choice struct {
	label, count, url string
	current           bool
}
