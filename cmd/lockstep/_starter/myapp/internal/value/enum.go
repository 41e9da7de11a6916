package value

import "example.com/myapp/internal/ui"

// Enum is a stored word, such as on_hold, that Format and Title write as "On hold".
type Enum string

// String implements fmt.Stringer.
func (e Enum) String() string {
	return ui.LabelOf(string(e))
}
