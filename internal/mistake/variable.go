package mistake

import "strings"

// Variable returns the name that applications usually give to the variable of a stored name: AddNote for add_note.
func Variable(name string) string {
	var b strings.Builder
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return r == '_' }) {
		b.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return b.String()
}

// TypeVariable is Variable for an actor type, whose variable is usually a plural: Rooms for room.
func TypeVariable(name string) string { return strings.TrimSuffix(Variable(name), "s") + "s" }
