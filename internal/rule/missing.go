package rule

import (
	"fmt"
	"regexp"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// Missing is the error of a request for which a policy has no rule.
type Missing struct {
	Advice string // for the log, so it has names and types, and no values
}

func (e *Missing) Error() string { return e.Advice }

// MissingReaders returns the error for an actor type.
func MissingReaders(typ string) *Missing {
	return suggest("%s.Readers(func(ctx context.Context, id string) error { … })"+orAsServer, mistake.TypeVariable(typ))
}

// MissingQueryReaders returns the error for a live query.
func MissingQueryReaders(query string, parameters any) *Missing {
	if query == PlacesType {
		return suggest("views.PlaceReaders(func(ctx context.Context, place string) error { … })")
	}
	return suggest("%s.Readers(func(ctx context.Context, parameters %s) error { … })"+orAsServer, mistake.Variable(query), typeOf(parameters))
}

// MissingSenders returns the error for a message.
func MissingSenders(message string, input any) *Missing {
	return suggest("%s.Senders(func(ctx context.Context, id string, in %s) error { … })"+orAsServer, mistake.Variable(message), typeOf(input))
}

// MissingBareSenders returns the error for a message whose input is actors.None. A request does not show how that was defined.
func MissingBareSenders(message string) *Missing {
	return suggest("%s.Senders(func(ctx context.Context, id string) error { … }), with a parameter actors.None if its handler has one"+orAsServer,
		mistake.Variable(message))
}

// MissingFormSenders returns the error for a form without an actor.
func MissingFormSenders(form string, input any) *Missing {
	return suggest("web.Senders(%[1]s, func(r *http.Request, in %[2]s) error { … }) or %[1]s.Public()", mistake.Variable(form), typeOf(input))
}

// MissingDestroyers returns the error for the deletion of an actor.
func MissingDestroyers(typ string) *Missing {
	return suggest("%s.Destroyers(func(ctx context.Context, id string) error { … })"+orAsServer, mistake.TypeVariable(typ))
}

// MissingOperators returns the error for the dashboard and the admin API.
func MissingOperators() *Missing {
	return suggest("actors.Operators(func(ctx context.Context, r actors.AdminRequest) error { … })" + orAsServer)
}

func suggest(format string, args ...any) *Missing {
	return &Missing{Advice: "if users may do this, add a line like this to actors.Rules: " + fmt.Sprintf(format, args...)}
}

const orAsServer = "; the application's own code calls with actors.AsServer(ctx)"

// qualifiers matches what a program does not write before the name of a type: the folders of an import path, and package main.
var qualifiers = regexp.MustCompile(`[\w.~/-]+/|\bmain\.`)

// typeOf returns the type of a value as source code names it.
func typeOf(value any) string { return qualifiers.ReplaceAllString(fmt.Sprintf("%T", value), "") }
