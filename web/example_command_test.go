package web_test

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Guest is the input of the form.
type Guest struct {
	Name string `json:"name"`
}

var (
	Guests     = livequery.New("guests", countGuests, "guests") // name, function, tables that it reads
	GuestCount = views.Component1("guest_count", Guests, guestCount)
	AddGuest   = views.DefineForm[Guest]("add_guest")
)

func countGuests(ctx context.Context, tx *sql.Tx, _ struct{}) (n int, err error) {
	err = tx.QueryRowContext(ctx, "SELECT count(*) FROM guests").Scan(&n)
	return n, err
}

func insertGuest(r *http.Request, tx *sql.Tx, in Guest) error {
	_, err := tx.ExecContext(r.Context(), "INSERT INTO guests (name) VALUES (?)", in.Name)
	return err
}

// guestCount stands for the template <p>Guests: { n }</p>.
func guestCount(n int) templ.Component { return templ.Raw(fmt.Sprintf("<p>Guests: %d</p>", n)) }

// guestsPage stands for a template with @views.Script() and @views.Object(Guests.With(struct{}{})) { @GuestCount }.
func guestsPage() templ.Component {
	object := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return views.Object(Guests.With(struct{}{})).Render(templ.WithChildren(ctx, GuestCount), w)
	})
	form := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return AddGuest.Form("/guests").Render(templ.WithChildren(ctx, templ.Raw(`<input name="name"><button>Add</button>`)), w)
	})
	return templ.Join(views.Script(), object, form)
}

// A form inserts a row, and a page shows a live query of its table. A program would end with live.Serve(ctx, addr, r), and open pages would
// then get the new count as an update.
func ExampleWriteCommand() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	err = db.Write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "CREATE TABLE guests (name TEXT)")
		return err
	})
	if err != nil {
		log.Fatal(err)
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Types:           []actors.AnyType{Guests},
		Policy:          actors.Rules(Guests.Public(), AddGuest.Public()),
		InstallTriggers: true,
	})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
	if err != nil {
		log.Fatal(err)
	}

	r := chi.NewRouter()
	live.Mount(r)
	showGuests := web.Show(guestsPage)
	r.Get("/", live.Page(showGuests))
	r.Post("/guests", web.WriteCommand(live, AddGuest, insertGuest, web.Answer{Next: "/", Again: showGuests}))

	submit := httptest.NewRequest("POST", "https://party.example/guests", strings.NewReader("name=Ada"))
	submit.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	submit.Header.Set("Origin", "https://party.example")
	answer := httptest.NewRecorder()
	r.ServeHTTP(answer, submit)
	fmt.Println(answer.Code, answer.Header().Get("Location"))

	page := httptest.NewRecorder()
	r.ServeHTTP(page, httptest.NewRequest("GET", "https://party.example/", nil))
	fmt.Println(page.Code, strings.Contains(page.Body.String(), "Guests: 1"))
	// Output:
	// 303 /
	// 200 true
}
