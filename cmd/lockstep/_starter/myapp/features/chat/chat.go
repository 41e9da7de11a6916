// Package chat is an example of an actor. To remove it, delete this folder and its lines in main.go.
package chat

import (
	"context"
	"database/sql"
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
	AuthorID string `json:"author_id" form:"server"`
	Author   string `json:"author" form:"server"`
	Text     string `json:"text"`
}

// Author is the input of Forget and ForgetAuthor.
type Author struct {
	ID   string `json:"id"`
	Name string `json:"name"` // for a post without an AuthorID
}

func (in Post) Validate(p *actors.Problems) {
	p.Check("text", site.IsText(in.Text, 500), "length", "Enter 1 to 500 characters.")
}

var (
	Rooms = actors.Define("chat_room", func() Room { return Room{} })
	Say   = actors.Command(Rooms, "say", (*Room).Say)
	Posts = actors.Observable(Rooms, "posts", func(r Room) []Post { return r.Posts })

	Forget       = actors.Command(Rooms, "forget", (*Room).Forget)
	ForgetAuthor = actors.Job[Author]("forget_chat_author")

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
	Routes:             routes,
	Jobs:               jobs,
	BeforeUserDeletion: forgetUser,
}

func jobs(a *site.App) []actors.JobExecutor {
	return []actors.JobExecutor{ForgetAuthor.By(func(ctx context.Context, job actors.JobCall[Author]) error {
		_, err := Forget.Tell(actors.AsServer(ctx), a.Runtime(), lobby, job.In)
		return err
	})}
}

// forgetUser enqueues a job, which commits with the deletion of the account.
func forgetUser(a *site.App, ctx context.Context, _ *sql.Tx) error {
	user := site.UserOf(ctx)
	return ForgetAuthor.Enqueue(ctx, a.Runtime(), Author{ID: user.ID, Name: user.Name})
}

func routes(a *site.App, r chi.Router) {
	r.Get(Path, a.Live().Page(web.Show(page)))
	r.Post(Path, web.Action(a.Live(), Say, web.To(lobby), web.Answer{
		Stay:  true,
		Again: web.Show(page),
	}, setAuthor))
}

// setAuthor sets the fields that the tag form:"server" closes for visitors.
func setAuthor(r *http.Request, in *Post) error {
	user := site.UserOf(r.Context())
	in.AuthorID, in.Author = user.ID, user.Name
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

// Forget takes the name of a deleted user off their posts.
func (r *Room) Forget(_ *actors.Turn[Room], in Author) error {
	for i, post := range r.Posts {
		if post.AuthorID == in.ID || post.AuthorID == "" && post.Author == in.Name {
			r.Posts[i] = Post{Author: site.DeletedUserName, Text: post.Text}
		}
	}
	return nil
}
