package editform

import (
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/edit"
	"github.com/lockstep-go/lockstep/internal/texts"
)

var textNotYours = texts.New("{value} (not the same as yours)")

// tellFromEntry returns the text of a stored value, with a hint if the user has entered another value that reads the same, such as a
// second member with that name. It gets the controls with the stored value, and those that the form has now. Each node may be nil.
func tellFromEntry(text string, f *edit.Field, stored, offered *node[Control], entry *node[string], translate func(string) string) string {
	if stored == nil || offered == nil || entry == nil || f.Row != nil || slices.ContainsFunc(offered.values, Control.isSecret) {
		return text
	}
	mine := &node[Control]{values: withEntry(offered.values, entry.values)}
	readsAlike := slices.Equal(strings.Fields(text), strings.Fields(textOf(f, mine, false, translate)))
	if !readsAlike || slices.Equal(valuesOf(mine.values), valuesOf(stored.values)) {
		return text
	}
	return texts.Fill(translate(textNotYours), "{value}", text)
}

// withEntry returns copies of controls that show what a user has sent.
func withEntry(controls []Control, sent []string) (entered []Control) {
	for _, c := range controls {
		c.IsChecked, c.Options = slices.Contains(sent, c.Value), slices.Clone(c.Options)
		for i, option := range c.Options {
			c.Options[i].IsSelected = slices.Contains(sent, option.Value)
		}
		if !c.isBox() && len(controls) == 1 && len(sent) == 1 {
			c.Value = sent[0]
		}
		entered = append(entered, c)
	}
	return entered
}

// valuesOf returns the sorted values of controls, without the differences of line ends.
func valuesOf(controls []Control) (values []string) {
	for _, value := range asWritten.sent(controls) {
		values = append(values, strings.ReplaceAll(value, "\r\n", "\n"))
	}
	return slices.Sorted(slices.Values(values))
}
