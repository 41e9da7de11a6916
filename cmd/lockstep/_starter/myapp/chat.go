package main

import (
	"net/http"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// Room is the state of an actor. It is stored as JSON with each message, so it keeps only the latest posts.
type Room struct{ Posts []Post }

// Post is the input of Say.
type Post struct {
	Author string `json:"author" form:"server"`
	Text   string `json:"text"`
}

var (
	Rooms = actors.Define("room", func() Room { return Room{} })
	Say   = actors.Message[Post, actors.None](Rooms, "say")
	Posts = actors.Observable(Rooms, "posts", func(r Room) []Post { return r.Posts })
)

func init() { Say.Handle((*Room).Say) }

func (in Post) Validate(p *actors.Problems) {
	p.Check("text", strings.TrimSpace(in.Text) != "" && len([]rune(in.Text)) <= 500, "length", "Enter 1 to 500 characters.")
}

// Say adds a post. The messages of one room are handled one after another, so it needs no lock.
func (r *Room) Say(_ *actors.Turn[Room], in Post) (actors.None, error) {
	r.Posts = append([]Post{in}, r.Posts[:min(len(r.Posts), 49)]...)
	return actors.None{}, nil
}

func theLobby(*http.Request) (actors.Ref[Room], error) { return Rooms.Ref("lobby"), nil }

// setAuthor sets the field that the tag form:"server" closes for visitors.
func setAuthor(r *http.Request, in *Post) error {
	in.Author = userOf(r.Context()).Name
	return nil
}
