package neighbors

import "github.com/lockstep-go/lockstep/actors"

// Room is the actor that the pages of this package show.
type Room struct{ Topic string }

// Change is the input of the form.
type Change struct {
	Topic string      `json:"topic"`
	Notes actors.File `json:"notes" max:"1MB"`
}

// Validate refuses a topic that is too short.
func (in Change) Validate(p *actors.Problems) {
	p.Check("topic", len(in.Topic) >= 3, "short", "Enter at least three letters.")
}

// SetTopic stores the topic, with the name of the file if there is one.
func (r *Room) SetTopic(_ *actors.Turn[Room], in Change) error {
	r.Topic = in.Topic
	if in.Notes.Name != "" {
		r.Topic += " with " + in.Notes.Name
	}
	return nil
}

// The actor type, its message, and what pages can show of it.
var (
	Rooms    = actors.Define("room", func() Room { return Room{Topic: "none"} })
	SetTopic = actors.Command(Rooms, "set_topic", (*Room).SetTopic)
	Topic    = actors.Shared(Rooms, "topic", func(r Room) string { return r.Topic })
)
