package runtime

import (
	"context"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// foundOfEachType is how many actors of each type Find returns.
const foundOfEachType = 5

// Found is the result of a search.
type Found struct {
	Message *Message      `json:"message,omitempty"` // without details; a run has the id of the message that started it
	Actors  []ActorStatus `json:"actors"`
	Prefix  string        `json:"prefix"`         // with which the ids of Actors begin
	More    []string      `json:"more,omitempty"` // types that have more such actors
}

// Find returns the message or run whose id is text, and the first five actors of each type whose ids begin with it. A text like "order/104"
// searches one type. The policy is asked about "list instance". Results are left out if it refuses "list message" for their actor.
func (a Admin) Find(ctx context.Context, text string) (Found, error) {
	found := Found{Actors: []ActorStatus{}, Prefix: strings.TrimSpace(text)}
	if err := a.may(ctx, "list", "instance", ""); err != nil || found.Prefix == "" {
		return found, err
	}
	visible := func(typ, id string) bool {
		return a.unchecked || a.Allows(ctx, actors.AdminRequest{Action: "list", Resource: "message", ResourceID: typ + "/" + id})
	}
	message, exists, err := a.Unchecked().Message(ctx, found.Prefix, false)
	if err != nil {
		return found, err
	}
	if exists && visible(message.Type, message.ActorID) {
		found.Message = &message
	}
	types := a.rt.program.TypeNames
	if typ, id, cut := strings.Cut(text, "/"); cut && a.rt.program.Types[strings.TrimSpace(typ)] != nil {
		types, found.Prefix = []string{strings.TrimSpace(typ)}, strings.TrimSpace(id)
	}
	for _, typ := range types {
		list, err := a.Unchecked().ListActors(ctx, ActorSelection{Type: typ, Prefix: found.Prefix, Limit: foundOfEachType})
		if err != nil {
			return found, err
		}
		for _, actor := range list.Actors {
			if visible(typ, actor.ID) {
				found.Actors = append(found.Actors, actor)
			}
		}
		if list.Next != "" {
			found.More = append(found.More, typ)
		}
	}
	return found, nil
}
