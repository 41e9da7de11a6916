package updates_test

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// A kanban board on the real server, for the tests of pending changes.

type kanban struct {
	Cards []kanbanCard `json:"cards"`
	Likes int          `json:"likes"`
	Ticks int          `json:"ticks"`
}

type kanbanCard struct{ ID, Title, Column string }

// kanbanEdit is the input of all forms. Nonce makes submits differ.
type kanbanEdit struct {
	Do     string  `json:"do"`
	Card   *string `json:"card"`
	Title  *string `json:"title"`
	Column *string `json:"column"`
	Refuse *string `json:"refuse"`
	Nonce  *string `json:"nonce"`
}

var (
	kanbans     = actors.Define("kanban", func() kanban { return kanban{Cards: firstKanbanCards()} })
	editKanban  = actors.Message[kanbanEdit, int](kanbans, "edit")
	outsideForm = views.DefineForm[kanbanEdit]("outside")
	kanbanLikes = actors.Shared(kanbans, "likes", func(k kanban) int { return k.Likes })
	kanbanTicks = actors.Shared(kanbans, "ticks", func(k kanban) int { return k.Ticks })

	// Columns a and b are lists, which change by l frames. Column c is a component, which changes by differences.
	columnA = views.List("a", kanbanColumn("a"), kanbanCard.key, kanbanFrame("a"), kanbanCard.show)
	columnB = views.List("b", kanbanColumn("b"), kanbanCard.key, kanbanFrame("b"), kanbanCard.show)
	columnC = views.Component1("c", kanbanColumn("c"), func(cards []kanbanCard) templ.Component {
		var items []any
		for _, c := range cards {
			items = append(items, c.show())
		}
		return wrapParts(kanbanFrame("c")(), items...)
	})
	likeButton = views.Component1("like", kanbanLikes, func(n int) templ.Component {
		return joinParts(`<div class="likes">`, kanbanForm("",
			`<button class="like" name="do" value="like">♥ `, n, `</button>`,
			wrapParts(views.Pending(), `<button class="like" aria-pressed="true">♥ `, n+1, `</button>`),
			`<button class="dislike" name="do" value="dislike">down</button>`,
			wrapParts(views.Pending(), `<button class="dislike">going down</button>`),
		), `</div>`)
	})
	likedButton = views.Component1("liked", kanbanLikes, func(n int) templ.Component {
		if n == 0 {
			return templ.NopComponent
		}
		return joinParts(`<div>`, likeButton, `</div>`)
	})
	// The shelf has the Object of another board in a component.
	kanbanShelf = views.Component1("shelf", kanbanTicks, func(n int) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			inner := wrapParts(views.Object(kanbans.Ref(views.ID(ctx)+"-inner")), `<div id="inner">`, likeButton, `</div>`)
			return joinParts(`<section id="shelf"><h2>`, n, `</h2>`, inner, `</section>`).Render(ctx, w)
		})
	}).PerViewer()
)

func init() { editKanban.Handle((*kanban).edit) }

// firstKanbanCards returns cards that only the page moves (m), and cards that other users move too (o).
func firstKanbanCards() (cards []kanbanCard) {
	for _, id := range []string{"m1", "m2", "m3", "o1", "o2", "o3"} {
		cards = append(cards, kanbanCard{id, id, string(rune('a' + id[1] - '1'))})
	}
	return cards
}

func (k *kanban) edit(_ *actors.Turn[kanban], in kanbanEdit) (int, error) {
	text := func(s *string) string { return *cmp.Or(s, new("")) }
	i := slices.IndexFunc(k.Cards, func(c kanbanCard) bool { return c.ID == text(in.Card) })
	switch {
	case text(in.Refuse) != "" || strings.Contains(text(in.Title), "refuse") || i < 0 && in.Card != nil:
		return 0, actors.Reject("no", "Not now.")
	case in.Do == "like":
		k.Likes++
	case in.Do == "dislike":
		k.Likes--
	case in.Do == "tick":
		k.Ticks++
	case in.Do == "add":
		k.Cards = append(k.Cards, kanbanCard{fmt.Sprintf("n%x", text(in.Title)), text(in.Title), "a"})
	case in.Do == "move":
		card := k.Cards[i]
		card.Column = text(in.Column)
		k.Cards = append(slices.Delete(k.Cards, i, i+1), card)
	case in.Do == "delete":
		k.Cards = slices.Delete(k.Cards, i, i+1)
	}
	return 0, nil
}

func kanbanColumn(name string) actors.Observed[kanban, []kanbanCard] {
	return actors.Observable(kanbans, "column_"+name, func(k kanban) []kanbanCard {
		return slices.DeleteFunc(slices.Clone(k.Cards), func(c kanbanCard) bool { return c.Column != name })
	})
}

func kanbanFrame(id string) func() templ.Component {
	return func() templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return joinParts(`<ul id="`+id+`">`, templ.GetChildren(ctx), `</ul>`).Render(templ.ClearChildren(ctx), w)
		})
	}
}

func (c kanbanCard) key() string { return c.ID }

func (c kanbanCard) show() templ.Component {
	return joinParts(`<li id="`+c.ID+`"><b>`+templ.EscapeString(c.Title)+`</b>`, kanbanForm(c.ID,
		`<input type="hidden" name="card" value="`+c.ID+`"><button name="do" value="delete">delete</button>`,
		views.Pending(views.PendingInPlaceOf("li")),
	), `</li>`)
}

func kanbanForm(key string, content ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return wrapParts(views.Form(editKanban, "/edit/"+views.ID(ctx), views.FormKey(key)), content...).Render(ctx, w)
	})
}

// kanbanPage shows a board. The page of a board whose id begins with "plain" has no views.Pending before its first like.
func kanbanPage(r *http.Request) (templ.Component, error) {
	id := r.PathValue("id")
	move := joinParts(`<div id="move">`, kanbanForm("move", `<input type="hidden" name="do" value="move">`), `</div>`)
	ticks := joinParts(`<p id="ticks">`, views.Value(kanbanTicks), `</p>`)
	content := wrapParts(views.Object(kanbans.Ref(id)), ticks, `<p id="free">free</p>`, move, likedButton)
	if !strings.HasPrefix(id, "plain") {
		add := joinParts(`<div id="add">`, kanbanForm("add", `<input name="title"><button name="do" value="add">add</button>`,
			wrapParts(views.Pending(views.PendingAtEnd("#a")), `<li><b>`, views.PendingText("title"), `</b></li>`)), `</div>`)
		content = joinParts(
			wrapParts(views.Object(kanbans.Ref(id)), ticks, `<div id="top">`, likeButton, `</div>`, columnA, columnB, columnC, add, move, kanbanShelf),
			wrapParts(views.Object(kanbans.Ref(id)), `<p id="again">`, views.Value(kanbanLikes), `</p>`),
			`<div id="outside">`, wrapParts(outsideForm.Form("/outside/"+id), `<button name="do" value="like">like</button><p>idle</p>`,
				wrapParts(views.Pending(), `<p>sending</p>`)), `</div>`,
		)
	}
	return joinParts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Board</title>`, views.Script(), `</head><body><main>`, content, `</main></body></html>`), nil
}

// serveKanban starts the server, makes the window load testdata/pending.js in each page, and returns the address below which the boards are.
func serveKanban(t *testing.T, p fixture.Window) string {
	t.Helper()
	rt := runtimetest.Open(t, kanbans).Runtime
	live, err := web.New(rt, web.Config{Heartbeat: -1, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	board := func(r *http.Request) (actors.Ref[kanban], error) { return kanbans.Ref(r.PathValue("id")), nil }
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.HandleFunc("/favicon.ico", func(http.ResponseWriter, *http.Request) {})
	mux.Handle("GET /board/{id}", live.Page(kanbanPage))
	editable := []string{"do", "card", "title", "column", "refuse", "nonce"} // which scripts and programs send
	again := func(r *http.Request) (templ.Component, error) {
		r.SetPathValue("id", strings.TrimSuffix(r.PathValue("id"), "-inner"))
		return kanbanPage(r)
	}
	mux.Handle("POST /edit/{id}", web.Action(live, editKanban, board, web.Answer{Stay: true, Again: again, Editable: editable}))
	mux.Handle("POST /outside/{id}", web.Handle(live, outsideForm, func(_ http.ResponseWriter, r *http.Request, in kanbanEdit) (int, error) {
		return editKanban.Ask(r.Context(), rt, kanbans.Ref(r.PathValue("id")), in)
	}, web.Answer{Stay: true, Editable: editable}))
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- live.Run(ctx) }()
	server := httptest.NewServer(live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", fixture.Policy)
		mux.ServeHTTP(w, r)
	})))
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
		server.Close()
	})
	script, err := os.ReadFile("testdata/pending.js")
	if err != nil {
		t.Fatal(err)
	}
	p.BeforeEveryPage(string(script))
	return server.URL + "/board/"
}

// joinParts writes components, and anything else as HTML.
func joinParts(parts ...any) templ.Component {
	all := make([]templ.Component, len(parts))
	for i, part := range parts {
		if all[i], _ = part.(templ.Component); all[i] == nil {
			all[i] = templ.Raw(fmt.Sprint(part))
		}
	}
	return templ.Join(all...)
}

// wrapParts is @outer { children }.
func wrapParts(outer templ.Component, children ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, joinParts(children...)), w)
	})
}
