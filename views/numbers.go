package views

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// typedMarks returns the marks of the fields in the content of a form into which the visitor types a number with decimals. A field
// has none if Field has written a number such as 1.250 into it, or if another control of its name can send one, as an input of the type number does.
func (f *openForm) typedMarks(content []byte, fields []field, language string) string {
	isTyped := map[form.Mark]bool{}
	if form.DecimalMark(language) != ',' { // otherwise Field writes a comma
		for _, field := range fields {
			if mark, ok := f.input.TypedMark(field.name); ok && form.IsLikeThousands(first(form.Element{Type: "text"}.Format(field.value))) {
				isTyped[mark] = false
			}
		}
	}
	for t := range tags(content) {
		c, ok := controlAt(content, t)
		if t.closing || !ok {
			continue
		}
		mark, takesDecimals := f.input.TypedMark(c.Name)
		if !takesDecimals {
			continue
		}
		switch _, isKnown := isTyped[mark]; {
		case (form.Element{Type: c.Kind}).IsTyped() && !c.IsReadOnly:
			isTyped[mark] = isTyped[mark] || !isKnown
		case slices.Contains([]string{"number", "range", "select", "custom"}, c.Kind), form.IsLikeThousands(c.Value):
			isTyped[mark] = false
		}
	}
	var marks strings.Builder
	for _, mark := range slices.Sorted(maps.Keys(isTyped)) {
		if isTyped[mark] {
			marks.WriteString(string(mark))
		}
	}
	return marks.String()
}
