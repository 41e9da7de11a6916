package generate

import (
	"fmt"
	"slices"
	"strings"
)

// colorsByMeaning has the values of enums whose color most owners would choose.
var colorsByMeaning = map[string]string{
	"Gray":  "draft new archived inactive closed none low",
	"Green": "done complete completed finished paid active approved accepted confirmed resolved published delivered won passed ok",
	"Amber": "pending waiting on_hold paused high",
	"Red":   "failed cancelled canceled rejected declined overdue blocked lost error urgent critical",
}

// plainColors take turns for the other values, because they say neither good nor bad.
var plainColors = []string{"Blue", "Purple", "Gray"}

// valuesPerLine is the size of an enum above which each color gets a line.
const valuesPerLine = 6

// HasBadge reports whether a cell shows an enum in its colors. A title has none.
func (f *field) HasBadge() bool { return f.of.parent != nil || slices.Contains(f.of.Listed(), f) }

// ColorsVariable returns the name of the colors of an enum.
func (f *field) ColorsVariable() string { return f.expand("${variable}Colors") }

// Colors returns the ui.Colors with which an enum begins.
func (f *field) Colors() string {
	var pairs []string
	plain := 0
	for _, value := range f.Values {
		color := colorByMeaning(value)
		if color == "" {
			color = plainColors[plain%len(plainColors)]
			plain++
		}
		pairs = append(pairs, fmt.Sprintf("%q: ui.%s", value, color))
	}
	if len(pairs) > valuesPerLine {
		return literal("ui.Colors", pairs...)
	}
	return "ui.Colors{" + strings.Join(pairs, ", ") + "}"
}

func colorByMeaning(value string) string {
	for color, values := range colorsByMeaning {
		if slices.Contains(strings.Fields(values), strings.ToLower(value)) {
			return color
		}
	}
	return ""
}
