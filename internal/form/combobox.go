package form

import "strings"

// The beginnings of the names of a combobox's text fields, which the name of its select follows. They are no part of the input.
const (
	ComboboxText   = "_ls_text:"   // the field in which the user types with JavaScript
	ComboboxSearch = "_ls_search:" // the search field for visitors without JavaScript
)

// IsComboboxText reports whether a name is that of a text field of a combobox.
func IsComboboxText(name string) bool {
	return strings.HasPrefix(name, ComboboxText) || strings.HasPrefix(name, ComboboxSearch)
}
