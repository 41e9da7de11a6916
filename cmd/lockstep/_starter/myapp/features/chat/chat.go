// Package chat is an example of an actor. To remove it, delete this folder and its lines in main.go.
package chat

import (
	"context"
	"net/http"
	"slices"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/site"
)

// Path is the address of the page.
const Path = "/"

// maxPosts limits a room, because its state is stored as JSON with each message.
const maxPosts = 50

// Room is the state of an actor.
type Room struct {
	Posts []Post `json:"posts"` // the newest first
}

// Post is the input of Say.
type Post struct {
	Author string `json:"author" form:"server"`
	Text   string `json:"text"`
}

func (in Post) Validate(p *actors.Problems) {
	p.Check("text", site.IsText(in.Text, 500), "length", "Enter 1 to 500 characters.")
}

var (
	Rooms = actors.Define("chat_room", func() Room { return Room{} })
	Say   = actors.Command(Rooms, "say", (*Room).Say)
	Posts = actors.Observable(Rooms, "posts", func(r Room) []Post { return r.Posts })

	lobby = Rooms.Ref("lobby")
)

var Feature = site.Feature{
	Menu: site.MenuLink("Public chat", Path, "chat", nil),
	Rules: []actors.Rule{
		Rooms.Readers(func(ctx context.Context, _ string) error {
			return actors.AllowIf(site.IsSignedIn(ctx))
		}),
		Say.Senders(func(ctx context.Context, _ string, _ Post) error {
			return actors.AllowIf(site.IsSignedIn(ctx))
		}),
	},
	Routes: routes,
}

func routes(a *site.App, r chi.Router) {
	r.Get(Path, a.Live().Page(web.Show(page)))
	r.Post(Path, web.Action(a.Live(), Say, web.To(lobby), web.Answer{
		Stay:  true,
		Again: web.Show(page),
	}, setAuthor))
}

// setAuthor sets the field that the tag form:"server" closes for visitors.
func setAuthor(r *http.Request, in *Post) error {
	in.Author = site.UserOf(r.Context()).Name
	return nil
}

// Say adds a post. The messages of one room are handled one after another, so it needs no lock.
func (r *Room) Say(_ *actors.Turn[Room], in Post) error {
	r.Posts = slices.Insert(r.Posts, 0, in)
	if len(r.Posts) > maxPosts {
		r.Posts = r.Posts[:maxPosts]
	}
	return nil
}
