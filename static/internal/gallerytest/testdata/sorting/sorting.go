// Package sorting is an application with two lists whose rows the user drags with Sortable.js.
package sorting

import (
	"embed"
	"io/fs"
	"net/http"
	"slices"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// Plan has the ids of the rows in each list.
type Plan struct {
	Lists [2][]string `json:"lists"`
	// IsLocked makes Move refuse.
	IsLocked bool `json:"is_locked"`
}

// Drop says where the user has dropped a row.
type Drop struct {
	Row      string `json:"row"`
	List     int    `json:"list"`
	Position int    `json:"position"`
}

var (
	Plans = actors.Define("plan", func() Plan { return Plan{} })
	Main  = Plans.Ref("main")
	// Move does nothing if the row is gone.
	Move = actors.Command(Plans, "move", (*Plan).move)
	// Replace sets both lists, as another user would.
	Replace = actors.Command(Plans, "replace", (*Plan).replace)
	left    = actors.Observable(Plans, "left", func(p Plan) []string { return p.Lists[0] })
	right   = actors.Observable(Plans, "right", func(p Plan) []string { return p.Lists[1] })
	// summary is shown outside of the lists, where no update waits for a drag.
	summary = actors.Shared(Plans, "summary", func(p Plan) string {
		return strings.Join(p.Lists[0], "") + "|" + strings.Join(p.Lists[1], "")
	})
)

func (p *Plan) replace(_ *actors.Turn[Plan], in Plan) error {
	*p = in
	return nil
}

func (p *Plan) move(_ *actors.Turn[Plan], in Drop) error {
	if p.IsLocked {
		return actors.Reject("locked", "The plan is locked.")
	}
	for from, rows := range p.Lists {
		if i := slices.Index(rows, in.Row); i >= 0 {
			p.Lists[from] = slices.Delete(rows, i, i+1)
			to := p.Lists[in.List]
			p.Lists[in.List] = slices.Insert(to, min(in.Position, len(to)), in.Row)
			break
		}
	}
	return nil
}

//go:embed sorting.js
var files embed.FS

// Routes returns the application's handler. The query of its page can have "merge", and the names that sorting.js reads.
func Routes(live *web.Live, modules fs.FS) http.Handler {
	show := func(r *http.Request) (templ.Component, error) { return page(web.PageURL(r).Query().Has("merge")), nil }
	r := chi.NewRouter()
	r.Use(live.Middleware)
	live.Mount(r)
	r.Handle("/npm/*", http.StripPrefix("/npm/", http.FileServerFS(modules)))
	r.Handle("/files/*", http.StripPrefix("/files/", http.FileServerFS(files)))
	r.Get("/", live.Page(show))
	r.Post("/move", web.Action(live, Move, web.To(Main), web.Answer{Stay: true, Editable: []string{"row", "list", "position"}}))
	return r
}
