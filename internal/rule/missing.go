package rule

import (
	"fmt"
	"strings"
)

// Missing is the error of a request for which a policy has no rule.
type Missing struct {
	Advice string // for the log, so it has names and types, and no values
}

func (e *Missing) Error() string { return e.Advice }

// MissingReaders returns the error for an actor type.
func MissingReaders(typ string) *Missing {
	return suggest("%s.Readers(func(ctx context.Context, id string) error { … })", typeVariable(typ))
}

// MissingQueryReaders returns the error for a live query.
func MissingQueryReaders(query string, parameters any) *Missing {
	if query == PlacesType {
		return suggest("views.PlaceReaders(func(ctx context.Context, place string) error { … })")
	}
	return suggest("%s.Readers(func(ctx context.Context, parameters %T) error { … })", variable(query), parameters)
}

// MissingSenders returns the error for a message. The input is nil if the message has none.
func MissingSenders(message string, input any) *Missing {
	in := ""
	if input != nil {
		in = fmt.Sprintf(", in %T", input)
	}
	e := suggest("%s.Senders(func(ctx context.Context, id string%s) error { … })", variable(message), in)
	e.Advice += ", or if the application itself is the sender, call with actors.AsServer(ctx)"
	return e
}

// MissingFormSenders returns the error for a form without an actor.
func MissingFormSenders(form string, input any) *Missing {
	return suggest("web.Senders(%[1]s, func(r *http.Request, in %[2]T) error { … }) or %[1]s.Public()", variable(form), input)
}

// MissingDestroyers returns the error for the deletion of an actor.
func MissingDestroyers(typ string) *Missing {
	return suggest("%s.Destroyers(func(ctx context.Context, id string) error { … }), or call with actors.AsServer(ctx)", typeVariable(typ))
}

// MissingOperators returns the error for the dashboard and the admin API.
func MissingOperators() *Missing {
	return suggest("actors.Operators(func(ctx context.Context, r actors.AdminRequest) error { … })")
}

func suggest(format string, args ...any) *Missing {
	return &Missing{Advice: "add a line like this to actors.Rules: " + fmt.Sprintf(format, args...)}
}

// variable returns the name that applications usually give to the variable of a stored name: AddNote for add_note.
func variable(name string) string {
	var b strings.Builder
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return r == '_' }) {
		b.WriteString(strings.ToUpper(word[:1]) + word[1:])
	}
	return b.String()
}

// typeVariable is variable for an actor type, whose variable is usually a plural: Rooms for room.
func typeVariable(name string) string { return strings.TrimSuffix(variable(name), "s") + "s" }
